package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Reports what lets more clients reach the application. What the user has asked for is a warning.
 */
final class ExposureRule {

    /** The types of Services, the narrowest first. */
    private static final List<String> TYPES = List.of("ClusterIP", "NodePort", "LoadBalancer");

    private static final String ADVICE = "Keep the old default, and let users opt in.";

    private ExposureRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var before = upgrade.before().state();
        var after = upgrade.after().state();
        if (upgrade.before().manifests().isEmpty()) {
            return List.of();
        }
        boolean intended = upgrade.provenance().author() == Provenance.Author.USER;
        int widest =
                before.ofKind("Service").stream().mapToInt(ExposureRule::reach).max().orElse(0);
        var findings = new ArrayList<UpgradeFinding>();
        for (var service : after.ofKind("Service")) {
            var ref = ObjectRef.of(service);
            var old = before.get(ref);
            var causes =
                    old != null
                            ? widenings(old, service)
                            : reach(service) > widest
                                    ? List.of(
                                            "It is new, and has the type %s."
                                                    .formatted(Json.text(service, "spec", "type")))
                                    : List.<String>of();
            if (!causes.isEmpty()) {
                findings.add(
                        UpgradeFinding.of(Verdict.EXPOSED, ref, causes, ADVICE)
                                .warningIf(intended));
            }
        }
        for (var workload : after.workloads()) {
            var old = before.workload(workload.ref());
            if (old != null && !usesHostPorts(old) && usesHostPorts(workload)) {
                findings.add(
                        UpgradeFinding.of(
                                        Verdict.EXPOSED,
                                        workload.ref(),
                                        "Its ports are now open on the nodes' addresses.",
                                        ADVICE)
                                .warningIf(intended));
            }
        }
        if (before.ofKind("Ingress").isEmpty()) {
            after.ofKind("Ingress")
                    .forEach(each ->
                            findings.add(
                                    UpgradeFinding.of(
                                                    Verdict.EXPOSED,
                                                    ObjectRef.of(each),
                                                    "It is new, and the old version had no"
                                                            + " Ingress.",
                                                    ADVICE)
                                            .warningIf(
                                                    upgrade.provenance().author()
                                                            != Provenance.Author.CHART)));
        }
        if (after.ofKind("NetworkPolicy").isEmpty()) {
            before.ofKind("NetworkPolicy")
                    .forEach(each ->
                            findings.add(
                                    UpgradeFinding.of(
                                                    Verdict.EXPOSED,
                                                    ObjectRef.of(each),
                                                    "It is deleted, and no other policy isolates"
                                                            + " the Pods.",
                                                    ADVICE)
                                            .warningIf(intended)));
        }
        return findings;
    }

    private static int reach(JsonNode service) {
        return Math.max(0, TYPES.indexOf(Json.text(service, "spec", "type")));
    }

    private static List<String> widenings(ObjectNode old, ObjectNode next) {
        var causes = new ArrayList<String>();
        if (reach(next) > reach(old)) {
            causes.add(
                    "Its type changes from %s to %s."
                            .formatted(
                                    Json.text(old, "spec", "type"),
                                    Json.text(next, "spec", "type")));
        }
        if (Json.at(old, "spec", "externalIPs").isEmpty()
                && !Json.at(next, "spec", "externalIPs").isEmpty()) {
            causes.add("It gets external IPs.");
        }
        if (Json.text(next, "spec", "type").equals("LoadBalancer")) {
            if (isRestricted(old) && !isRestricted(next)) {
                causes.add("Its load balancer no longer limits the source addresses.");
            }
            if (isInternal(old) && !isInternal(next)) {
                causes.add("It loses the annotation that makes its load balancer internal.");
            }
        }
        return causes;
    }

    private static boolean isRestricted(JsonNode service) {
        var ranges = Json.strings(Json.at(service, "spec", "loadBalancerSourceRanges"));
        return !ranges.isEmpty() && ranges.stream().noneMatch(each -> each.endsWith("/0"));
    }

    /**
     * Kubernetes has no field for it. Each cloud's annotation has the word as its key or its value.
     */
    private static boolean isInternal(JsonNode service) {
        return Json.at(service, "metadata", "annotations").properties().stream()
                .anyMatch(each ->
                        (each.getKey() + "=" + each.getValue().asString(""))
                                .matches("(?i).*(internal[\\w-]*=true|=internal)"));
    }

    private static boolean usesHostPorts(Workload workload) {
        return PodReferences.containers(workload.podSpec()).stream()
                .flatMap(each -> each.path("ports").valueStream())
                .anyMatch(port ->
                        port.path("hostPort").asInt(0) != 0
                                || workload.podSpec().path("hostNetwork").asBoolean(false));
    }
}
