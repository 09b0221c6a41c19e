package dev.kaptan.controller.daemonset;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;

/** Decides which Nodes get and lose a Pod. Pure: reads the snapshot, never the API. */
final class DaemonSetPlanner {
    private final DaemonSetSnapshot state;
    private final DaemonSetPlan.Builder draft = new DaemonSetPlan.Builder();

    private DaemonSetPlanner(DaemonSetSnapshot state) {
        this.state = state;
    }

    /** One Pod for each Node first; a roll-out goes on only where nothing else is to be done. */
    static DaemonSetPlan plan(DaemonSetSnapshot state) {
        if (OwnerReferences.terminating(state.set())) {
            return new DaemonSetPlan.Builder().plan();
        }
        var placed = new DaemonSetPlanner(state).place();
        return placed.isEmpty() && !state.onDelete() ? DaemonSetRollingUpdate.plan(state) : placed;
    }

    private DaemonSetPlan place() {
        state.nodes()
                .forEach((node, eligibility) -> {
                    switch (eligibility) {
                        case RUNS -> {
                            if (state.on(node).isEmpty()) {
                                draft.createOn.add(node);
                            } else {
                                tidy(node);
                            }
                        }
                        case STAYS -> tidy(node);
                        case GOES -> draft.delete.addAll(state.staying(node));
                    }
                });
        state.pods().keySet().stream()
                .filter(node -> !state.nodes().containsKey(node))
                .flatMap(node -> state.staying(node).stream())
                .filter(pod -> pod.getSpec().getNodeName() == null)
                .forEach(draft.delete::add);
        return draft.plan();
    }

    /** Deletes ended Pods, and those that are too many. */
    private void tidy(String node) {
        state.staying(node).stream().filter(PodState::finished).forEach(draft.delete::add);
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
            if (state.updated(pod) && newest == null) {
                newest = pod;
            } else if (!state.updated(pod) && old == null) {
                old = pod;
            } else {
                draft.delete.add(pod);
            }
        }
        if (newest != null && old != null && mayGo(old, newest)) {
            draft.delete.add(old);
        }
    }

    /** The old one beside the new one goes as soon as it is of no use. */
    private boolean mayGo(Pod old, Pod successor) {
        return !PodState.ready(old) || state.available(successor);
    }
}
