package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.timeline.ObjectFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the objects with state that are deleted. */
final class DeletionRule {

    private static final String KEEP =
            "Keep its name and its place in the templates, or annotate it with"
                    + " helm.sh/resource-policy: keep in an earlier release.";

    /** What controllers create and delete in their normal work. */
    private static final Set<String> TRANSIENT =
            Set.of("Job", "Endpoints", "EndpointSlice", "PersistentVolume", "ControllerRevision");

    private static final Pattern STORAGE =
            Pattern.compile("(?i)spec\\..*(storage|volume).*=\"[\\d.]+[MGT]i?\"");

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
                    boolean gone =
                            next == null
                                    || ClusterState.isTerminating(next)
                                    || upgrade.attempt().postponed().contains(ref);
                    if (gone
                            || (next != null
                                    && !ClusterState.uid(next).equals(ClusterState.uid(old)))) {
                        Stream.ofNullable(deletion(ref, old, gone, upgrade)).forEach(findings::add);
                    }
                });
        return findings;
    }

    private static @Nullable UpgradeFinding deletion(
            ObjectRef ref, ObjectNode old, boolean gone, Transition upgrade) {
        var subject =
                upgrade.attempt().postponed().contains(ref)
                        ? "Once the upgrade no longer fails, it is deleted"
                        : gone ? "It is deleted" : "It is deleted and created again";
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
        return loss == null
                ? null
                : UpgradeFinding.of(Verdict.DELETED, ref, List.of(subject + loss), KEEP)
                        .warningIf(ref.is("Secret") && isReplaceable(old, upgrade));
    }

    private static boolean isLasting(ObjectRef ref, ObjectNode object) {
        return !TRANSIENT.contains(ref.kind())
                && !Workload.isManaged(object)
                && (!ref.is("Pod") || ClusterState.isActive(object));
    }

    /** Certificates can be issued again, and what stateless Pods have read is forgotten. */
    private static boolean isReplaceable(ObjectNode secret, Transition upgrade) {
        var state = upgrade.before().state();
        var users = SecretRule.users(ObjectRef.of(secret), state);
        return lostKeys(secret, upgrade).stream()
                        .allMatch(key -> SecretRule.decoded(secret, key).strip().contains("\n"))
                || (!users.isEmpty()
                        && users.stream().noneMatch(each -> ClaimRule.keepsData(each, state)));
    }

    /**
     * A kind without a status is configuration, such as a ServiceMonitor. Of an assumed kind, only
     * an object that asks for storage is known to have state.
     */
    private static @Nullable UpgradeFinding ofCustomResource(
            ObjectRef ref, ObjectNode old, String subject, Transition upgrade) {
        var crd = upgrade.after().state().crdOf(ref);
        if (crd == null || ClusterState.isHook(old)) {
            return null; // the finding about the CRD covers it
        }
        boolean hasState =
                ClusterState.isAssumed(crd)
                        ? ObjectFields.of(old).entrySet().stream()
                                .anyMatch(each ->
                                        STORAGE.matcher(each.getKey() + "=" + each.getValue())
                                                .matches())
                        : Json.at(crd, "spec", "versions")
                                .valueStream()
                                .anyMatch(each -> each.path("subresources").has("status"));
        return UpgradeFinding.of(
                        Verdict.DELETED,
                        ref,
                        List.of(subject + ", and with it whatever its operator keeps for it."),
                        KEEP)
                .warningIf(!hasState && !upgrade.isOperated(ref));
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
}
