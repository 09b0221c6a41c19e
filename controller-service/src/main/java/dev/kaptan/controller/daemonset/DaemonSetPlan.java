package dev.kaptan.controller.daemonset;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.ArrayList;
import java.util.List;

/**
 * What a DaemonSet needs on one snapshot.
 *
 * @param createOn names of the Nodes that get a Pod
 */
record DaemonSetPlan(List<Pod> delete, List<String> createOn) {
    DaemonSetPlan {
        delete = List.copyOf(delete);
        createOn = List.copyOf(createOn);
    }

    boolean isEmpty() {
        return delete.isEmpty() && createOn.isEmpty();
    }

    /** Collects a plan. */
    static final class Builder {
        final List<Pod> delete = new ArrayList<>();
        final List<String> createOn = new ArrayList<>();

        DaemonSetPlan plan() {
            return new DaemonSetPlan(delete, createOn);
        }
    }
}
