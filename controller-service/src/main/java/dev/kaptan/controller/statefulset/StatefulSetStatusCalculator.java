package dev.kaptan.controller.statefulset;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Predicate;

/** Computes the Pod counts in a StatefulSet's status. */
final class StatefulSetStatusCalculator {
    private StatefulSetStatusCalculator() {}

    /**
     * Returns the status after a sync.
     *
     * @param currentDeleted how many Pods of {@code currentRevision} this sync deletes to update
     *     them
     */
    static StatefulSetStatus of(StatefulSetSyncState state, int currentDeleted) {
        var before = state.set().getStatus();
        var pods = state.pods();
        var staying = pods.stream().filter(pod -> !OwnerReferences.isTerminating(pod)).toList();
        int current =
                count(staying, pod -> StatefulSetSyncState.revision(pod).equals(state.current()));
        int updated =
                count(staying, pod -> StatefulSetSyncState.revision(pod).equals(state.update()));
        int ready = count(pods, StatefulSetSyncState::isRunningAndReady);
        boolean done =
                !state.onDelete()
                        && updated == state.replicas()
                        && ready == updated
                        && pods.size() == updated;
        return new StatefulSetStatusBuilder()
                .withObservedGeneration(state.set().getMetadata().getGeneration())
                .withReplicas(pods.size())
                .withReadyReplicas(nonZero(ready))
                .withAvailableReplicas(count(pods, state::isAvailable))
                .withCurrentReplicas(nonZero(done ? updated : current - currentDeleted))
                .withUpdatedReplicas(nonZero(updated))
                .withCurrentRevision(done ? state.update() : state.current())
                .withUpdateRevision(state.update())
                .withCollisionCount(before == null ? null : before.getCollisionCount())
                .withConditions(before == null ? List.of() : before.getConditions())
                .build();
    }

    private static int count(List<Pod> pods, Predicate<Pod> matching) {
        return (int) pods.stream().filter(matching).count();
    }

    /** Converts 0 to null, because upstream omits zero counts from the status. */
    private static @Nullable Integer nonZero(int count) {
        return count == 0 ? null : count;
    }
}
