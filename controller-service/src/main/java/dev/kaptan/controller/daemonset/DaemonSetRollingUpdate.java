package dev.kaptan.controller.daemonset;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.ArrayList;
import java.util.List;

/**
 * Replaces Pods of older revisions. With {@code maxSurge}, a Node's new Pod is created before the
 * old one is deleted. Otherwise old Pods are deleted first, within {@code maxUnavailable}.
 */
final class DaemonSetRollingUpdate {
    private final DaemonSetSnapshot state;
    private final DaemonSetPlan.Builder draft = new DaemonSetPlan.Builder();

    private DaemonSetRollingUpdate(DaemonSetSnapshot state) {
        this.state = state;
    }

    static DaemonSetPlan plan(DaemonSetSnapshot state) {
        var rollingUpdate = new DaemonSetRollingUpdate(state);
        if (state.maxSurge() == 0) {
            rollingUpdate.replace();
        } else {
            rollingUpdate.surge();
            rollingUpdate.deleteOldOnTaintedNodes();
        }
        return rollingUpdate.draft.build();
    }

    private List<Pod> ofRevision(String node, boolean updated) {
        return state.notTerminating(node).stream()
                .filter(pod -> state.isUpdated(pod) == updated)
                .toList();
    }

    /**
     * Deletes old Pods within {@code maxUnavailable}. Old Pods that are already unavailable are
     * always deleted.
     */
    private void replace() {
        int unavailable = 0;
        var candidates = new ArrayList<Pod>();
        for (var node : state.pods().keySet()) {
            var old = ofRevision(node, false);
            var updated = ofRevision(node, true);
            if (old.size() + updated.size() != 1) {
                unavailable++;
            } else if (old.isEmpty()) {
                unavailable += state.isAvailable(updated.getFirst()) ? 0 : 1;
            } else if (state.isAvailable(old.getFirst())) {
                candidates.add(old.getFirst());
            } else {
                draft.delete.add(old.getFirst());
                unavailable++;
            }
        }
        candidates.stream()
                .limit(Math.max(0, state.maxUnavailable() - unavailable))
                .forEach(draft.delete::add);
    }

    /**
     * Creates new Pods within {@code maxSurge}; an unavailable old Pod gets its replacement
     * regardless of the limit.
     */
    private void surge() {
        int surging = 0;
        var candidates = new ArrayList<String>();
        for (var node : nodes(NodeEligibility.SHOULD_RUN)) {
            var old = ofRevision(node, false);
            var updated = ofRevision(node, true);
            if (old.size() > 1 || updated.size() > 1) {
                surging++;
            } else if (!old.isEmpty() && updated.isEmpty()) {
                (state.isAvailable(old.getFirst()) ? candidates : draft.createOn).add(node);
            } else if (!old.isEmpty() && state.isAvailable(updated.getFirst())) {
                draft.delete.add(old.getFirst());
            } else if (!old.isEmpty()) {
                surging++;
            }
        }
        candidates.stream()
                .limit(Math.max(0, state.maxSurge() - surging))
                .forEach(draft.createOn::add);
    }

    /**
     * Deletes old Pods on Nodes where a taint prevents a replacement. As upstream, an available Pod
     * is deleted only if enough others are available.
     */
    private void deleteOldOnTaintedNodes() {
        var old =
                nodes(NodeEligibility.SHOULD_CONTINUE_RUNNING).stream()
                        .flatMap(node -> ofRevision(node, false).stream())
                        .toList();
        long served =
                state.pods().keySet().stream()
                        .filter(state.nodes()::containsKey)
                        .filter(node ->
                                state.notTerminating(node).stream().anyMatch(state::isAvailable))
                        .count();
        old.stream().filter(pod -> !state.isAvailable(pod)).forEach(draft.delete::add);
        old.stream()
                .filter(state::isAvailable)
                .limit(Math.max(0, served - state.desired()))
                .forEach(draft.delete::add);
    }

    /** Returns the Nodes that have the given eligibility and a Pod of this DaemonSet. */
    private List<String> nodes(NodeEligibility kind) {
        return state.pods().keySet().stream()
                .filter(node -> state.nodes().get(node) == kind)
                .toList();
    }
}
