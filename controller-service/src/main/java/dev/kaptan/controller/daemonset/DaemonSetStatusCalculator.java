package dev.kaptan.controller.daemonset;

import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Computes the Node counts in a DaemonSet's status. */
final class DaemonSetStatusCalculator {
    private DaemonSetStatusCalculator() {}

    static DaemonSetStatus of(DaemonSetSnapshot state, int collisions) {
        int desired = 0;
        int current = 0;
        int misplaced = 0;
        int ready = 0;
        int available = 0;
        int updated = 0;
        for (var node : state.nodes().entrySet()) {
            var pods = state.podsOn(node.getKey());
            if (node.getValue() != NodeEligibility.SHOULD_RUN) {
                misplaced += pods.isEmpty() ? 0 : 1;
                continue;
            }
            desired++;
            if (!pods.isEmpty()) {
                var oldest = pods.getFirst();
                current++;
                ready += PodStatusQueries.isReady(oldest) ? 1 : 0;
                available += state.isAvailable(oldest) ? 1 : 0;
                updated += state.isUpdated(oldest) ? 1 : 0;
            }
        }
        var before = state.set().getStatus();
        return new DaemonSetStatusBuilder()
                .withObservedGeneration(state.set().getMetadata().getGeneration())
                .withDesiredNumberScheduled(desired)
                .withCurrentNumberScheduled(current)
                .withNumberMisscheduled(misplaced)
                .withNumberReady(ready)
                .withNumberAvailable(nonZero(available))
                .withNumberUnavailable(nonZero(desired - available))
                .withUpdatedNumberScheduled(nonZero(updated))
                .withCollisionCount(nonZero(collisions))
                .withConditions(before == null ? List.of() : before.getConditions())
                .build();
    }

    /** Converts 0 to null, because upstream omits zero counts from the status. */
    private static @Nullable Integer nonZero(int count) {
        return count == 0 ? null : count;
    }
}
