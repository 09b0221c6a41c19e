package dev.kaptan.controller.daemonset;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;

/** Decides on which Nodes to create and delete Pods. Reads only a snapshot, never the API. */
final class DaemonSetPlanner {
    private final DaemonSetSnapshot state;
    private final DaemonSetPlan.Builder draft = new DaemonSetPlan.Builder();

    private DaemonSetPlanner(DaemonSetSnapshot state) {
        this.state = state;
    }

    /** Plans one sync. A rolling update proceeds only if no Pods are missing or surplus. */
    static DaemonSetPlan plan(DaemonSetSnapshot state) {
        if (OwnerReferences.isTerminating(state.set())) {
            return new DaemonSetPlan.Builder().build();
        }
        var placed = new DaemonSetPlanner(state).place();
        return placed.isEmpty() && !state.onDelete() ? DaemonSetRollingUpdate.plan(state) : placed;
    }

    private DaemonSetPlan place() {
        state.nodes()
                .forEach((node, eligibility) -> {
                    switch (eligibility) {
                        case SHOULD_RUN -> {
                            if (state.podsOn(node).isEmpty()) {
                                draft.createOn.add(node);
                            } else {
                                deleteExcess(node);
                            }
                        }
                        case SHOULD_CONTINUE_RUNNING -> deleteExcess(node);
                        case SHOULD_NOT_RUN -> draft.delete.addAll(state.notTerminating(node));
                    }
                });
        state.pods().keySet().stream()
                .filter(node -> !state.nodes().containsKey(node))
                .flatMap(node -> state.notTerminating(node).stream())
                .filter(pod -> pod.getSpec().getNodeName() == null)
                .forEach(draft.delete::add);
        return draft.build();
    }

    /** Deletes terminated and surplus Pods. */
    private void deleteExcess(String node) {
        state.notTerminating(node).stream()
                .filter(PodStatusQueries::isFinished)
                .forEach(draft.delete::add);
        var running = state.running(node);
        if (running.size() < 2) {
            return;
        }
        if (state.maxSurge() == 0) {
            draft.delete.addAll(running.subList(1, running.size()));
            return;
        }
        Pod newest = null;
        Pod old = null;
        for (var pod : running) {
            if (state.isUpdated(pod) && newest == null) {
                newest = pod;
            } else if (!state.isUpdated(pod) && old == null) {
                old = pod;
            } else {
                draft.delete.add(pod);
            }
        }
        if (newest != null && old != null && canDeleteOld(old, newest)) {
            draft.delete.add(old);
        }
    }

    /**
     * Returns whether a surge update may delete the old Pod: it is unready, or its successor is
     * available.
     */
    private boolean canDeleteOld(Pod old, Pod successor) {
        return !PodStatusQueries.isReady(old) || state.isAvailable(successor);
    }
}
