package dev.kaptan.controller.daemonset;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.ArrayList;
import java.util.List;

/**
 * Replaces Pods of earlier revisions: one by one within {@code maxUnavailable}, or with {@code
 * maxSurge} beside the old ones.
 */
final class DaemonSetRollingUpdate {
    private final DaemonSetSnapshot state;
    private final DaemonSetPlan.Builder draft = new DaemonSetPlan.Builder();

    private DaemonSetRollingUpdate(DaemonSetSnapshot state) {
        this.state = state;
    }

    static DaemonSetPlan plan(DaemonSetSnapshot state) {
        var rollOut = new DaemonSetRollingUpdate(state);
        if (state.maxSurge() == 0) {
            rollOut.replace();
        } else {
            rollOut.surge();
            rollOut.retire();
        }
        return rollOut.draft.plan();
    }

    private List<Pod> ofRevision(String node, boolean updated) {
        return state.staying(node).stream().filter(pod -> state.updated(pod) == updated).toList();
    }

    /** An unavailable old Pod goes at once, and counts against the limit. */
    private void replace() {
        int unavailable = 0;
        var candidates = new ArrayList<Pod>();
        for (var node : state.pods().keySet()) {
            var old = ofRevision(node, false);
            var updated = ofRevision(node, true);
            if (old.size() + updated.size() != 1) {
                unavailable++;
            } else if (old.isEmpty()) {
                unavailable += state.available(updated.getFirst()) ? 0 : 1;
            } else if (state.available(old.getFirst())) {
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

    /** An unavailable old Pod gets its successor at once, beyond the surge. */
    private void surge() {
        int surging = 0;
        var candidates = new ArrayList<String>();
        for (var node : nodes(NodeEligibility.RUNS)) {
            var old = ofRevision(node, false);
            var updated = ofRevision(node, true);
            if (old.size() > 1 || updated.size() > 1) {
                surging++;
            } else if (!old.isEmpty() && updated.isEmpty()) {
                (state.available(old.getFirst()) ? candidates : draft.createOn).add(node);
            } else if (!old.isEmpty() && state.available(updated.getFirst())) {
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
     * No successor can start on a Node whose taint keeps new Pods away. The old Pod there goes when
     * it is unavailable, or when enough others are available, as upstream.
     */
    private void retire() {
        var old =
                nodes(NodeEligibility.STAYS).stream()
                        .flatMap(node -> ofRevision(node, false).stream())
                        .toList();
        long served =
                state.pods().keySet().stream()
                        .filter(state.nodes()::containsKey)
                        .filter(node -> state.staying(node).stream().anyMatch(state::available))
                        .count();
        old.stream().filter(pod -> !state.available(pod)).forEach(draft.delete::add);
        old.stream()
                .filter(state::available)
                .limit(Math.max(0, served - state.desired()))
                .forEach(draft.delete::add);
    }

    /** The Nodes of that kind that have Pods. */
    private List<String> nodes(NodeEligibility kind) {
        return state.pods().keySet().stream()
                .filter(node -> state.nodes().get(node) == kind)
                .toList();
    }
}
