package dev.kaptan.controller.daemonset;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.ArrayList;
import java.util.List;

/**
 * The actions for one sync of a DaemonSet.
 *
 * @param createOn the names of the Nodes that get a Pod
 */
record DaemonSetPlan(List<Pod> delete, List<String> createOn) {
    DaemonSetPlan {
        delete = List.copyOf(delete);
        createOn = List.copyOf(createOn);
    }

    boolean isEmpty() {
        return delete.isEmpty() && createOn.isEmpty();
    }

    static final class Builder {
        final List<Pod> delete = new ArrayList<>();
        final List<String> createOn = new ArrayList<>();

        DaemonSetPlan build() {
            return new DaemonSetPlan(delete, createOn);
        }
    }
}
