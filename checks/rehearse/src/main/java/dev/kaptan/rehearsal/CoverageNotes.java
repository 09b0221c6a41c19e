package dev.kaptan.rehearsal;

import dev.kaptan.rehearsal.cluster.RehearsalCluster;
import dev.kaptan.rehearsal.gitops.GitOpsKinds;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Observation;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.judge.UpgradeJudge;
import dev.kaptan.rehearsal.judge.Workload;
import dev.kaptan.rehearsal.report.RehearsalReport;

import tools.jackson.databind.node.ObjectNode;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Collects what a run has assumed, and what it has left out. */
final class CoverageNotes {

    private final Set<String> assumed = new LinkedHashSet<>();
    private final Set<String> leftOut = new LinkedHashSet<>();
    private final Map<String, List<String>> notes = new LinkedHashMap<>();

    void assume(String line) {
        assumed.add(line);
    }

    void leaveOut(String line) {
        leftOut.add(line);
    }

    /**
     * Adds the changes that the cluster has stored, but that only a missing controller or a running
     * Pod would show.
     */
    private void add(Transition upgrade) {
        var operated = new TreeSet<String>();
        var objects = objectsOf(upgrade);
        for (var ref : objects) {
            var old = upgrade.before().manifests().get(ref);
            var next = upgrade.after().manifests().get(ref);
            if (old != null
                    && next != null
                    && old.object().path("spec").equals(next.object().path("spec"))) {
                continue;
            }
            var workload =
                    upgrade.healthy().workloads().stream()
                            .filter(each -> each.ref().equals(ref))
                            .findFirst();
            if (GitOpsKinds.deploys(ref)) {
                leaveOut(
                        "What %s deploys. Rehearse the folder that has its manifest and its sources."
                                .formatted(ref));
            } else if (ref.isCustom() && !upgrade.hasOperator()) {
                operated.add(ref.toString());
            } else if (old != null
                    && next != null
                    && upgrade.healthy().observation() == null
                    && workload.isPresent()
                    && !workload.get().isDone()
                    && !new Workload(ref, old.object())
                            .podSpec()
                            .equals(new Workload(ref, next.object()).podSpec())) {
                leaveOut(
                        "The new Pods of %s, because the old ones were not ready either."
                                .formatted(ref));
            }
        }
        if (!operated.isEmpty()) {
            assume(
                    "The operators accept the changes of %s."
                            .formatted(String.join(", ", operated)));
        }
        var observed = upgrade.healthy().observation();
        if (observed == null) {
            notes.put(
                    "Not ready before the upgrade either", UpgradeJudge.unready(upgrade.healthy()));
        } else {
            addRealPods(upgrade, observed);
        }
        notes.put(
                "Left behind, because it is not pruned",
                !upgrade.attempt().succeeded()
                        ? List.of()
                        : objects.stream()
                                .filter(ref ->
                                        !upgrade.after().manifests().containsKey(ref)
                                                && upgrade.after().state().get(ref)
                                                        instanceof ObjectNode live
                                                && !ClusterState.isTerminating(live)
                                                && !ClusterState.isHook(live))
                                .map(ObjectRef::toString)
                                .toList());
    }

    private void addRealPods(Transition upgrade, Observation before) {
        UpgradeJudge.unready(upgrade.healthy())
                .forEach(each -> leaveOut("Not ready before the upgrade: " + each));
        var named = new TreeSet<ObjectRef>();
        upgrade.healthy().workloads().stream()
                .filter(each -> !each.isDone())
                .forEach(each -> named.add(each.ref()));
        for (var state : List.of(upgrade.after().state(), upgrade.replaced())) {
            state.workloads().stream()
                    .filter(each -> upgrade.needsEgress(each, state) && named.add(each.ref()))
                    .forEach(each -> leaveOut(UpgradeJudge.describe(each, state)));
        }
        notes.put(
                "Accepted no connections before the upgrade",
                before.connections().keySet().stream()
                        .filter(each -> !before.accepts(each))
                        .map(each -> "Port %d of %s".formatted(each.number(), each.service()))
                        .sorted()
                        .toList());
    }

    private static Set<ObjectRef> objectsOf(Transition upgrade) {
        var objects = new TreeSet<>(upgrade.before().manifests().keySet());
        objects.addAll(upgrade.after().manifests().keySet());
        return objects;
    }

    RehearsalReport.Coverage of(
            Transition upgrade, RehearsalCluster cluster, SecretValues secrets) {
        boolean ran = upgrade.healthy().observation() != null;
        add(upgrade);
        cluster.leftOut().forEach(this::leaveOut);
        assumed.addAll(cluster.assumptions().keySet());
        cluster.skippedWebhooks()
                .forEach(each ->
                        assume(
                                "No request reaches %s%s."
                                        .formatted(
                                                each, ran ? "" : ", because no Pod really runs")));
        notes.put("Could not be created", cluster.refusedObjects());
        Function<Collection<String>, List<String>> redacted =
                lines -> lines.stream().map(secrets::redact).toList();
        notes.replaceAll((heading, lines) -> redacted.apply(lines));
        return new RehearsalReport.Coverage(
                objectsOf(upgrade).size(),
                cluster.startedContainers(),
                redacted.apply(assumed),
                redacted.apply(leftOut),
                notes);
    }
}
