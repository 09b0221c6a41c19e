package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the objects with state that are deleted, and the claims that nothing uses any more. */
final class DeletionRule {

    private static final String KEEP =
            "Keep its name and its place in the templates, or annotate it with"
                    + " helm.sh/resource-policy: keep in an earlier release.";

    /** What controllers create and delete in their normal work. */
    private static final Set<String> TRANSIENT =
            Set.of("Job", "Endpoints", "EndpointSlice", "PersistentVolume", "ControllerRevision");

    private DeletionRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new ArrayList<UpgradeFinding>();
        upgrade.before()
                .state()
                .objects()
                .forEach((ref, old) -> {
                    if (ClusterState.isTerminating(old) || ClusterState.isAssumed(old)) {
                        return;
                    }
                    var next = upgrade.after().state().get(ref);
                    boolean gone = next == null || ClusterState.isTerminating(next);
                    if (gone
                            || (next != null
                                    && !ClusterState.uid(next).equals(ClusterState.uid(old)))) {
                        Stream.ofNullable(deletion(ref, old, gone, upgrade)).forEach(findings::add);
                    } else if (ref.is("PersistentVolumeClaim")
                            && isUsed(ref, upgrade.before().state())
                            && !isUsed(ref, upgrade.after().state())) {
                        findings.add(
                                UpgradeFinding.of(
                                        Verdict.DELETED,
                                        ref,
                                        List.of(
                                                "No workload uses the claim any more. Its data"
                                                    + " remains, but the application starts without"
                                                    + " it."),
                                        "Keep the names of the claim and of its StatefulSet, or"
                                                + " move the data."));
                    }
                });
        return findings;
    }

    private static @Nullable UpgradeFinding deletion(
            ObjectRef ref, ObjectNode old, boolean gone, Transition upgrade) {
        var subject = gone ? "It is deleted" : "It is deleted and created again";
        if (ref.isCustom()) {
            return ofCustomResource(ref, old, subject, upgrade);
        }
        var loss =
                switch (ref.kind()) {
                    case "PersistentVolumeClaim" ->
                            ", and with it the volume's data, unless the reclaim policy is Retain.";
                    case ObjectRef.CRD ->
                            ", and with it every %s in the cluster."
                                    .formatted(Json.text(old, "spec", "names", "kind"));
                    case "Namespace" -> ", and with it everything in it.";
                    case "PersistentVolume" ->
                            upgrade.before().manifests().containsKey(ref) ? "." : null;
                    case "StatefulSet" ->
                            gone && !Json.at(old, "spec", "volumeClaimTemplates").isEmpty()
                                    ? ". A StatefulSet with another name gets new, empty volumes."
                                    : null;
                    case "Service" ->
                            Json.text(old, "spec", "type").equals("LoadBalancer")
                                    ? ", and its load balancer's address is released."
                                    : null;
                    case "Secret" ->
                            gone
                                            && SecretRule.isApplicationSecret(old)
                                            && !lostKeys(old, upgrade).isEmpty()
                                    ? ", and no other Secret has the value of %s."
                                            .formatted(String.join(", ", lostKeys(old, upgrade)))
                                    : null;
                    default -> null;
                };
        if (upgrade.isOperated(ref) && (loss != null || (gone && isLasting(ref, old)))) {
            return UpgradeFinding.of(
                    Verdict.DELETED,
                    ref,
                    List.of(subject + Objects.requireNonNullElse(loss, ".")),
                    "Have the new operator adopt the object, or keep its name.");
        }
        // A certificate can be issued again.
        return loss == null
                ? null
                : UpgradeFinding.of(Verdict.DELETED, ref, List.of(subject + loss), KEEP)
                        .warningIf(ref.is("Secret") && old.path("data").has("tls.crt"));
    }

    private static boolean isLasting(ObjectRef ref, ObjectNode object) {
        return !TRANSIENT.contains(ref.kind())
                && !Workload.isManaged(object)
                && (!ref.is("Pod") || ClusterState.isActive(object));
    }

    /** A kind without a status is configuration, such as a ServiceMonitor. */
    private static @Nullable UpgradeFinding ofCustomResource(
            ObjectRef ref, ObjectNode old, String subject, Transition upgrade) {
        var crd =
                upgrade.after().state().ofKind(ObjectRef.CRD).stream()
                        .filter(each ->
                                Json.text(each, "spec", "group").equals(ref.group())
                                        && Json.text(each, "spec", "names", "kind")
                                                .equals(ref.kind()))
                        .findFirst();
        if (crd.isEmpty() || ClusterState.isHook(old)) {
            return null; // the finding about the CRD covers it
        }
        boolean hasStatus =
                Json.at(crd.get(), "spec", "versions")
                        .valueStream()
                        .anyMatch(each -> each.path("subresources").has("status"));
        return UpgradeFinding.of(
                        Verdict.DELETED,
                        ref,
                        List.of(subject + ", and with it whatever its operator keeps for it."),
                        KEEP)
                .warningIf(!hasStatus && !upgrade.isOperated(ref));
    }

    private static List<String> lostKeys(ObjectNode secret, Transition upgrade) {
        var kept =
                upgrade.after().state().ofKind("Secret").stream()
                        .flatMap(each -> each.path("data").valueStream())
                        .collect(Collectors.toSet());
        return secret.path("data").propertyNames().stream()
                .filter(key ->
                        !Json.text(secret, "data", key).isEmpty()
                                && !kept.contains(Json.at(secret, "data", key)))
                .sorted()
                .toList();
    }

    /** Templates count too, since a workload may be scaled down, or unable to create its Pods. */
    private static boolean isUsed(ObjectRef claim, ClusterState state) {
        var specs =
                Stream.concat(
                        state.workloads().stream()
                                .filter(each -> each.ref().namespace().equals(claim.namespace()))
                                .map(Workload::podSpec),
                        state.ofKind("CronJob").stream()
                                .filter(each ->
                                        ObjectRef.of(each).namespace().equals(claim.namespace()))
                                .map(each ->
                                        Json.at(
                                                each,
                                                "spec",
                                                "jobTemplate",
                                                "spec",
                                                "template",
                                                "spec")));
        return specs.flatMap(spec -> PodReferences.of(claim, spec).stream())
                        .anyMatch(use -> use.object().equals(claim))
                || state.ofKind("StatefulSet").stream()
                        .anyMatch(each -> isFromTemplate(claim, each));
    }

    private static boolean isFromTemplate(ObjectRef claim, ObjectNode statefulSet) {
        var owner = ObjectRef.of(statefulSet);
        return owner.namespace().equals(claim.namespace())
                && Json.at(statefulSet, "spec", "volumeClaimTemplates")
                        .valueStream()
                        .anyMatch(template ->
                                claim.name()
                                        .matches(
                                                Pattern.quote(
                                                                Json.text(
                                                                                template,
                                                                                "metadata",
                                                                                "name")
                                                                        + "-"
                                                                        + owner.name())
                                                        + "-\\d+"));
    }
}
