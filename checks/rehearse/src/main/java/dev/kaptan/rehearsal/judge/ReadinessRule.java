package dev.kaptan.rehearsal.judge;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;

/** Reports rollouts and hooks that do not end, and Pods that could not start again. */
final class ReadinessRule {

    private ReadinessRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new LinkedHashMap<ObjectRef, UpgradeFinding>();
        for (var state : List.of(upgrade.after().state(), upgrade.replaced())) {
            for (var workload : state.workloads()) {
                if (!workload.isDone()
                        && !findings.containsKey(workload.ref())
                        && !isLeftOver(workload, upgrade)
                        && !upgrade.needsEgress(workload, state)) {
                    var causes = UnreadyCauses.of(workload, state);
                    if (isWorse(workload, causes, upgrade)) {
                        findings.put(workload.ref(), finding(workload, state, causes, upgrade));
                    }
                }
            }
        }
        return List.copyOf(findings.values());
    }

    /** A rollback is not to blame for a Job that the failed upgrade has left behind. */
    private static boolean isLeftOver(Workload workload, Transition upgrade) {
        var earlier = upgrade.before().state().workload(workload.ref());
        return earlier != null
                && !earlier.isDone()
                && !workload.isReplicated()
                && ClusterState.uid(earlier.object()).equals(ClusterState.uid(workload.object()));
    }

    /**
     * A workload that has never been ready counts only if it has a further problem of its own. The
     * failures of real Pods vary too much for that.
     */
    private static boolean isWorse(Workload workload, List<String> causes, Transition upgrade) {
        var healthy = upgrade.healthy();
        var old = upgrade.healthy(workload.ref());
        if (old == null || old.isDone()) {
            return true;
        }
        var known = UnreadyCauses.of(old, healthy).stream().map(ReadinessRule::classOf).toList();
        return healthy.observation() == null
                && !known.containsAll(causes.stream().map(ReadinessRule::classOf).toList());
    }

    /** Leaves out details, such as counts and images, that differ for the same problem. */
    private static String classOf(String cause) {
        return cause.replaceFirst(
                        "^(A Pod cannot be scheduled|Its Pods are refused: \\w+ \\w+).*", "$1")
                .replaceAll("\\d+", "");
    }

    private static UpgradeFinding finding(
            Workload workload, ClusterState state, List<String> causes, Transition upgrade) {
        var settled = upgrade.after().state().workload(workload.ref());
        boolean hook = ClusterState.isHook(workload.object());
        var losses = losses(workload, upgrade);
        var details = new ArrayList<String>();
        if (hook) {
            details.add("The hook never completes.");
        } else if (settled != null && settled.isDone()) {
            details.add("Its Pods keep running, but cannot start again once they are replaced.");
        }
        details.addAll(UnreadyCauses.evidence(workload, state));
        details.addAll(
                losses.isEmpty()
                        ? FieldDelta.lines(
                                upgrade.manifestChanges(workload.ref()).stream()
                                        .filter(each -> each.path().contains("template.spec."))
                                        .toList(),
                                FieldDelta::asChange)
                        : causes);
        var shared = causes.stream().map(UnreadyCauses::withoutContainer).distinct().toList();
        return UpgradeFinding.of(
                        Verdict.NEVER_READY,
                        workload.ref(),
                        losses.isEmpty() ? shared : losses,
                        losses.isEmpty()
                                ? Advice.forRollout(hook, causes)
                                : "Keep the object and its keys, or change the references together"
                                        + " with it.")
                .with(details);
    }

    /**
     * Returns a line for each object and key that the Pods need, and that this upgrade has deleted.
     */
    private static List<String> losses(Workload workload, Transition upgrade) {
        var lines = new TreeSet<String>();
        for (var use : PodReferences.of(workload.ref(), workload.podSpec())) {
            var ref = use.object();
            var old = upgrade.before().state().get(ref);
            var now = upgrade.after().state().get(ref);
            if (use.optional() || old == null || ClusterState.isAssumed(old)) {
                continue;
            }
            if (now == null || ClusterState.isTerminating(now)) {
                lines.add(
                        "The Pods need %s, which this upgrade deletes, because %s."
                                .formatted(ref, whyDeleted(ref, upgrade)));
            } else if (old.path("data").has(use.key()) && !now.path("data").has(use.key())) {
                lines.add(
                        "The Pods need the key %s of %s, which the new version no longer has."
                                .formatted(use.key(), ref));
            }
        }
        return List.copyOf(lines);
    }

    private static String whyDeleted(ObjectRef ref, Transition upgrade) {
        var old = upgrade.before().manifests().get(ref);
        var next = upgrade.after().manifests().get(ref);
        if (next != null && ClusterState.isHook(next.object())) {
            return "it has become a hook";
        }
        return old != null
                ? "it came from %s, and the new version no longer has it".formatted(old.source())
                : "its owner or its operator removes it";
    }
}
