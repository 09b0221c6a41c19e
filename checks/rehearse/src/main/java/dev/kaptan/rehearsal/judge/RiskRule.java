package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Reports rollouts that end in the rehearsal, but may not with real images or more nodes. */
final class RiskRule {

    private RiskRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var warnings = new ArrayList<UpgradeFinding>();
        for (var workload : upgrade.replaced().workloads()) {
            var old = upgrade.healthy(workload.ref());
            var containers = new TreeSet<>(dependOnImageUser(workload.podSpec()));
            containers.removeAll(
                    old == null
                            ? previousHookContainers(workload, upgrade)
                            : dependOnImageUser(old.podSpec()));
            if (!containers.isEmpty() && upgrade.replaced().observation() == null) {
                warnings.add(
                        warning(
                                workload.ref(),
                                List.of(
                                        "Container %s has runAsNonRoot without runAsUser. It does not start if its image runs as root, or names its user."
                                                .formatted(String.join(", ", containers))),
                                "Set runAsUser, or check that the image has a numeric USER other"
                                        + " than 0."));
            }
            if (old != null) {
                singleNodeClaims(old, workload, upgrade.replaced())
                        .forEach(claim ->
                                warnings.add(
                                        warning(
                                                        workload.ref(),
                                                        List.of(
                                                                "The rolling update starts a new Pod while the old one has the ReadWriteOnce claim %s. On another node, the volume cannot be attached."
                                                                        .formatted(claim.name())),
                                                        "Set maxSurge: 0 and maxUnavailable: 1, or"
                                                                + " use a StatefulSet.")
                                                .warningIf(surges(old))));
            }
        }
        upgrade.assumptions()
                .forEach((object, assumed) ->
                        warnings.add(
                                warning(
                                                object,
                                                assumed.stream()
                                                        .map(each ->
                                                                "Only the new version takes this"
                                                                        + " for granted: "
                                                                        + each)
                                                        .toList(),
                                                "Check that your clusters have it, and then add it"
                                                        + " with --setup.")
                                        .warningIf(!needsNewApi(object, upgrade))));
        return warnings;
    }

    /**
     * Returns whether the chart, unasked, creates an object of another project's API that the old
     * version did not use. A chart that checks for the API does not render that object.
     */
    private static boolean needsNewApi(ObjectRef object, Transition upgrade) {
        return object.isCustom()
                && upgrade.provenance().author() == Provenance.Author.CHART
                && upgrade.before().state().ofKind(ObjectRef.CRD).stream()
                        .noneMatch(crd -> Json.text(crd, "spec", "group").equals(object.group()));
    }

    /** A hook may have been deleted after its last run. */
    private static List<String> previousHookContainers(Workload workload, Transition upgrade) {
        var manifest = upgrade.before().manifests().get(workload.ref());
        return manifest == null
                ? List.of()
                : dependOnImageUser(new Workload(workload.ref(), manifest.object()).podSpec());
    }

    private static UpgradeFinding warning(ObjectRef object, List<String> cause, String advice) {
        return UpgradeFinding.of(Verdict.NEVER_READY, object, cause, advice).warningIf(true);
    }

    private static List<String> dependOnImageUser(JsonNode podSpec) {
        return PodReferences.containers(podSpec).stream()
                .filter(each ->
                        setting("runAsNonRoot", each, podSpec).asBoolean(false)
                                && setting("runAsUser", each, podSpec).isMissingNode())
                .map(each -> Json.text(each, "name"))
                .toList();
    }

    private static JsonNode setting(String name, JsonNode container, JsonNode podSpec) {
        var own = Json.at(container, "securityContext", name);
        return own.isMissingNode() ? Json.at(podSpec, "securityContext", name) : own;
    }

    /** Returns whether an update starts a new Pod before it stops an old one. */
    private static boolean surges(Workload workload) {
        var rolling = Json.at(workload.object(), "spec", "strategy", "rollingUpdate");
        return !rolling.isMissingNode() && !Json.text(rolling, "maxSurge").matches("0%?");
    }

    private static List<ObjectRef> singleNodeClaims(
            Workload old, Workload next, ClusterState state) {
        if (!surges(next)
                || Json.at(old.object(), "spec", "template")
                        .equals(Json.at(next.object(), "spec", "template"))) {
            return List.of();
        }
        var earlier = PodReferences.of(old.ref(), old.podSpec());
        return PodReferences.of(next.ref(), next.podSpec()).stream()
                .filter(earlier::contains)
                .map(PodReferences.Use::object)
                .filter(ref -> {
                    var claim = state.get(ref);
                    return claim != null
                            && Json.strings(Json.at(claim, "spec", "accessModes"))
                                    .equals(List.of("ReadWriteOnce"));
                })
                .toList();
    }
}
