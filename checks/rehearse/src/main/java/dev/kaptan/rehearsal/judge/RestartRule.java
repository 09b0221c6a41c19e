package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reports Pods that are replaced without a change to what runs in them, and replicas that fall. */
final class RestartRule {

    private RestartRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new ArrayList<UpgradeFinding>();
        for (var old : upgrade.before().state().workloads()) {
            var next = upgrade.after().state().workload(old.ref());
            if (next != null && hasLostPods(old.ref(), upgrade)) {
                var fall = fall(old, upgrade);
                Stream.ofNullable(fall == null ? replacement(old, next, upgrade) : fall)
                        .forEach(findings::add);
            }
        }
        return findings;
    }

    /** Returns whether a Pod that was ready before the upgrade is gone after it. */
    static boolean hasLostPods(ObjectRef ref, Transition upgrade) {
        var old = upgrade.before().state().workload(ref);
        return old != null
                && upgrade.before().state().podsOf(old).stream()
                        .filter(pod ->
                                ClusterState.isActive(pod)
                                        && ClusterState.hasCondition(pod, "Ready"))
                        .anyMatch(pod -> {
                            var now = upgrade.after().state().get(ObjectRef.of(pod));
                            return now == null
                                    || !ClusterState.uid(now).equals(ClusterState.uid(pod));
                        });
    }

    private static @Nullable UpgradeFinding fall(Workload old, Transition upgrade) {
        var original = upgrade.healthy().workload(old.ref());
        int expected =
                Math.min(old.replicas(), original == null ? old.replicas() : original.replicas());
        int lowest =
                upgrade.changes().stream()
                        .filter(each -> each.ref().equals(old.ref()))
                        .flatMap(each -> Stream.ofNullable(each.object()))
                        .mapToInt(each -> Json.at(each, "spec", "replicas").asInt(expected))
                        .min()
                        .orElse(expected);
        if (lowest >= expected) {
            return null;
        }
        var changes =
                upgrade.manifestChanges(old.ref()).stream()
                        .filter(each -> each.isUnder("spec.replicas"))
                        .toList();
        boolean removed = changes.stream().anyMatch(each -> each.after() == null);
        return UpgradeFinding.of(
                        Verdict.RESTARTED,
                        old.ref(),
                        "Its replicas fall from %d to %d.".formatted(old.replicas(), lowest),
                        removed
                                ? "Removing the field resets it to 1. Let the autoscaler take it"
                                        + " over first, or keep the current value with lookup."
                                : "Keep the number of replicas, or leave the field out if an"
                                        + " autoscaler sets it.")
                .with(FieldDelta.lines(changes, FieldDelta::asChange))
                .warningIf(!changes.isEmpty() && !removed && lowest > 0);
    }

    private static @Nullable UpgradeFinding replacement(
            Workload old, Workload next, Transition upgrade) {
        var ref = old.ref();
        var changes =
                FieldDelta.between(old.object(), next.object()).stream()
                        .filter(each ->
                                each.isUnder(ref.is("Pod") ? "spec" : "spec.template")
                                        && !each.path().contains("kube-api-access-"))
                        .toList();
        String summary;
        String advice;
        if (upgrade.isOperated(ref)) {
            summary = "The new operator replaces its Pods.";
            advice =
                    "Keep the Pod template of existing workloads until their resource changes, or"
                            + " announce the restart.";
        } else if (!old.isReplicated()
                || !old.podSpec().equals(next.podSpec())
                || followsConfiguration(next, changes, upgrade)) {
            return null;
        } else if (changes.isEmpty()) {
            summary = "Its Pods are replaced although their template has not changed.";
            advice = "Update the object in place, instead of deleting it and creating it again.";
        } else {
            summary = "Its Pods are replaced although only labels or annotations changed.";
            advice =
                    "Keep the chart's version and other changing values out of the Pod template."
                            + " Compute checksums from the data alone.";
        }
        return UpgradeFinding.of(Verdict.RESTARTED, ref, summary, advice)
                .with(FieldDelta.lines(changes, FieldDelta::asChange))
                .warningIf(!upgrade.isOperated(ref));
    }

    /** A checksum annotation restarts the Pods on purpose when the data that they use changes. */
    private static boolean followsConfiguration(
            Workload workload, List<FieldDelta> changes, Transition upgrade) {
        return changes.stream().anyMatch(each -> each.isUnder("spec.template.metadata.annotations"))
                && PodReferences.of(workload.ref(), workload.podSpec()).stream()
                        .anyMatch(use -> {
                            var old = upgrade.before().state().get(use.object());
                            var next = upgrade.after().state().get(use.object());
                            return old != null
                                    && next != null
                                    && Stream.of("data", "binaryData")
                                            .anyMatch(field ->
                                                    !old.path(field).equals(next.path(field)));
                        });
    }
}
