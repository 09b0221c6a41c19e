package dev.kaptan.controller.statefulset;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/**
 * The actions for one sync of a StatefulSet.
 *
 * @param delete the Pods to delete, in order
 * @param create the ordinals of the Pods to create afterwards
 * @param requeueAfter the delay until a time-based resync, or null
 */
record StatefulSetPlan(
        List<Pod> delete,
        List<Integer> create,
        StatefulSetStatus status,
        @Nullable Duration requeueAfter) {
    StatefulSetPlan {
        delete = List.copyOf(delete);
        create = List.copyOf(create);
    }
}
