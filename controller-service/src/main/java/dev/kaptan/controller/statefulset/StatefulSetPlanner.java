package dev.kaptan.controller.statefulset;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.IntOrPercent;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which of a StatefulSet's Pods to create and delete next. Makes no API calls. */
final class StatefulSetPlanner {
    /** The maximum number of Pods created in one sync. */
    static final int BURST = 500;

    private final StatefulSetSyncState state;

    /** The existing Pods among the desired replicas, keyed by ordinal minus the start ordinal. */
    private final Map<Integer, Pod> replicas = new HashMap<>();

    /** The Pods to scale down, highest ordinal first. */
    private final List<Pod> condemned;

    private final List<Pod> delete = new ArrayList<>();
    private final List<Integer> create = new ArrayList<>();
    private int currentDeleted;

    private StatefulSetPlanner(StatefulSetSyncState state) {
        this.state = state;
        condemned = new ArrayList<>();
        for (var pod : state.pods()) {
            int ordinal = PodOrdinal.of(state.set(), pod);
            if (state.isInRange(ordinal)) {
                replicas.put(ordinal - state.startOrdinal(), pod);
            } else if (ordinal != PodOrdinal.NONE) {
                condemned.add(pod);
            }
        }
        condemned.sort(
                Comparator.comparingInt((Pod pod) -> PodOrdinal.of(state.set(), pod)).reversed());
    }

    static StatefulSetPlan plan(StatefulSetSyncState state) {
        var planner = new StatefulSetPlanner(state);
        if (!OwnerReferences.isTerminating(state.set())
                && planner.createMissing()
                && planner.scaleDown()
                && !state.onDelete()) {
            planner.rollOut();
        }
        return new StatefulSetPlan(
                planner.delete,
                planner.create,
                StatefulSetStatusCalculator.of(state, planner.currentDeleted),
                PodStatusQueries.untilAvailable(
                        state.pods(),
                        StatefulSetSyncState.orDefault(state.spec().getMinReadySeconds(), 0),
                        state.now()));
    }

    /**
     * Creates missing Pods and deletes terminated ones. Returns whether scale-down may proceed,
     * which under OrderedReady requires all Pods to be available.
     */
    private boolean createMissing() {
        for (int i = 0; i < state.replicas() && create.size() < BURST; i++) {
            var pod = replicas.get(i);
            if (pod == null) {
                create.add(state.startOrdinal() + i);
            } else if (PodStatusQueries.isFinished(pod) && !OwnerReferences.isTerminating(pod)) {
                // A later sync recreates the Pod, once its name is free.
                delete.add(pod);
            }
            if (state.isOrdered() && isUnavailable(pod)) {
                return false;
            }
        }
        return create.size() < BURST;
    }

    private boolean isUnavailable(@Nullable Pod pod) {
        return pod == null || OwnerReferences.isTerminating(pod) || !state.isAvailable(pod);
    }

    /** Deletes the Pods beyond the desired replicas. Returns whether a rollout may proceed. */
    private boolean scaleDown() {
        if (!state.isOrdered()) {
            condemned.stream()
                    .filter(pod -> !OwnerReferences.isTerminating(pod))
                    .forEach(delete::add);
            return true;
        }
        if (condemned.isEmpty()) {
            return true;
        }
        var highest = condemned.getFirst();
        // Also delete a terminated Pod; upstream would wait forever for it to become healthy.
        boolean mayGo =
                PodStatusQueries.isFinished(highest)
                        || state.isAvailable(highest)
                        || highest.equals(firstUnhealthy());
        if (!OwnerReferences.isTerminating(highest) && mayGo) {
            delete.add(highest);
        }
        return false;
    }

    /** Of the Pods to scale down, returns the unhealthy one with the lowest ordinal, or null. */
    private @Nullable Pod firstUnhealthy() {
        for (var pod : condemned.reversed()) {
            if (!state.isHealthy(pod)) {
                return pod;
            }
        }
        return null;
    }

    private void rollOut() {
        var rolling = state.rolling();
        if (rolling == null || rolling.getMaxUnavailable() == null) {
            replaceOne();
        } else {
            replaceWithin(
                    Math.max(
                            1,
                            IntOrPercent.of(rolling.getMaxUnavailable(), state.replicas(), false)));
        }
    }

    /** Deletes the outdated Pod with the highest ordinal, once all Pods above it are available. */
    private void replaceOne() {
        for (int i = state.replicas() - 1; i >= state.partition(); i--) {
            var pod = replicas.get(i);
            if (pod != null && isOutdated(pod)) {
                replace(pod);
                return;
            }
            if (isUnavailable(pod)) {
                return;
            }
        }
    }

    /**
     * Deletes as many outdated Pods as {@code maxUnavailable} allows. Deletes unready Pods first,
     * so that they cannot block a rollback.
     */
    private void replaceWithin(int maxUnavailable) {
        var outdated =
                replicas.entrySet().stream()
                        .filter(each ->
                                each.getKey() >= state.partition() && isOutdated(each.getValue()))
                        .sorted(Map.Entry.<Integer, Pod>comparingByKey().reversed())
                        .map(Map.Entry::getValue)
                        .toList();
        var broken =
                outdated.stream()
                        .filter(pod -> !StatefulSetSyncState.isRunningAndReady(pod))
                        .toList();
        long available = replicas.values().stream().filter(pod -> !isUnavailable(pod)).count();
        long spare = maxUnavailable - (state.replicas() - available);
        broken.stream().limit(Math.max(0, spare + broken.size())).forEach(this::replace);
        outdated.stream()
                .filter(StatefulSetSyncState::isRunningAndReady)
                .limit(Math.max(0, spare))
                .forEach(this::replace);
    }

    private void replace(Pod pod) {
        delete.add(pod);
        if (StatefulSetSyncState.revision(pod).equals(state.current())) {
            currentDeleted++;
        }
    }

    private boolean isOutdated(Pod pod) {
        return !StatefulSetSyncState.revision(pod).equals(state.update())
                && !OwnerReferences.isTerminating(pod)
                && !PodStatusQueries.isFinished(pod);
    }
}
