package dev.kaptan.controller.statefulset;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/**
 * What a StatefulSet needs on one snapshot.
 *
 * @param delete Pods to be deleted, in this order
 * @param create ordinals of Pods to be made after that
 * @param lookAgain when the passing of time alone changes the plan, or null
 */
record StatefulSetPlan(
        List<Pod> delete,
        List<Integer> create,
        StatefulSetStatus status,
        @Nullable Duration lookAgain) {
    StatefulSetPlan {
        delete = List.copyOf(delete);
        create = List.copyOf(create);
    }
}
