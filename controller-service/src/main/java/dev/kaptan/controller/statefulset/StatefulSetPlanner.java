package dev.kaptan.controller.statefulset;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.IntOrPercent;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which Pods come and go next. Pure: reads the snapshot, never the API. */
final class StatefulSetPlanner {
    /** The API takes any number of replicas; so many Pods at most are made in one look. */
    static final int BURST = 500;

    private final StatefulSetSnapshot state;

    /** The wanted Pods that are there, by their place in the set. */
    private final Map<Integer, Pod> replicas = new HashMap<>();

    /** Pods whose ordinal is not wanted, the highest first. */
    private final List<Pod> surplus;

    private final List<Pod> delete = new ArrayList<>();
    private final List<Integer> create = new ArrayList<>();
    private int rolledBack;

    private StatefulSetPlanner(StatefulSetSnapshot state) {
        this.state = state;
        surplus = new ArrayList<>();
        for (var pod : state.pods()) {
            int ordinal = PodOrdinal.of(state.set(), pod);
            if (state.wants(ordinal)) {
                replicas.put(ordinal - state.first(), pod);
            } else if (ordinal != PodOrdinal.NONE) {
                surplus.add(pod);
            }
        }
        surplus.sort(Comparator.comparingInt((Pod pod) -> PodOrdinal.of(state.set(), pod)).reversed());
    }

    static StatefulSetPlan plan(StatefulSetSnapshot state) {
        var planner = new StatefulSetPlanner(state);
        if (!OwnerReferences.terminating(state.set())
                && planner.fill()
                && planner.shrink()
                && !state.onDelete()) {
            planner.rollOut();
        }
        return new StatefulSetPlan(
                planner.delete,
                planner.create,
                StatefulSetStatusCalculator.of(state, planner.rolledBack),
                PodState.untilAvailable(
                        state.pods(),
                        StatefulSetSnapshot.or(state.spec().getMinReadySeconds(), 0),
                        state.now()));
    }

    /**
     * Replaces missing and ended Pods. Returns whether what comes after may begin, for which an
     * ordered set waits until all are available.
     */
    private boolean fill() {
        for (int i = 0; i < state.replicas() && create.size() < BURST; i++) {
            var pod = replicas.get(i);
            if (pod == null) {
                create.add(state.first() + i);
            } else if (PodState.finished(pod) && !OwnerReferences.terminating(pod)) {
                // Its successor comes when it is gone: there is never a second Pod of its name.
                delete.add(pod);
            }
            if (state.ordered() && unavailable(pod)) {
                return false;
            }
        }
        return create.size() < BURST;
    }

    private boolean unavailable(@Nullable Pod pod) {
        return pod == null || OwnerReferences.terminating(pod) || !state.available(pod);
    }

    /** Deletes what is no longer wanted. Returns whether a roll-out may go on. */
    private boolean shrink() {
        if (!state.ordered()) {
            surplus.stream().filter(pod -> !OwnerReferences.terminating(pod)).forEach(delete::add);
            return true;
        }
        if (surplus.isEmpty()) {
            return true;
        }
        var highest = surplus.getFirst();
        // Unlike upstream, which waits for ever for a failed Pod to become healthy.
        boolean mayGo =
                PodState.finished(highest)
                        || state.available(highest)
                        || highest.equals(firstUnhealthy());
        if (!OwnerReferences.terminating(highest) && mayGo) {
            delete.add(highest);
        }
        return false;
    }

    /** All wanted Pods are healthy when this is asked. */
    private @Nullable Pod firstUnhealthy() {
        for (var pod : surplus.reversed()) {
            if (!state.healthy(pod)) {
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
                    Math.max(1, IntOrPercent.of(rolling.getMaxUnavailable(), state.replicas(), false)));
        }
    }

    /** The highest ordinal with another revision goes, once all above it are available. */
    private void replaceOne() {
        for (int i = state.replicas() - 1; i >= state.partition(); i--) {
            var pod = replicas.get(i);
            if (pod != null && outdated(pod)) {
                replace(pod);
                return;
            }
            if (unavailable(pod)) {
                return;
            }
        }
    }

    /**
     * Outdated Pods that are not ready go first. They count against the limit already, so a
     * template that was changed back would otherwise wait for the Pods that it is meant to mend.
     */
    private void replaceWithin(int maxUnavailable) {
        var outdated =
                replicas.entrySet().stream()
                        .filter(each ->
                                each.getKey() >= state.partition() && outdated(each.getValue()))
                        .sorted(Map.Entry.<Integer, Pod>comparingByKey().reversed())
                        .map(Map.Entry::getValue)
                        .toList();
        var broken = outdated.stream().filter(pod -> !StatefulSetSnapshot.running(pod)).toList();
        long available = replicas.values().stream().filter(pod -> !unavailable(pod)).count();
        long spare = maxUnavailable - (state.replicas() - available);
        broken.stream().limit(Math.max(0, spare + broken.size())).forEach(this::replace);
        outdated.stream()
                .filter(StatefulSetSnapshot::running)
                .limit(Math.max(0, spare))
                .forEach(this::replace);
    }

    private void replace(Pod pod) {
        delete.add(pod);
        if (StatefulSetSnapshot.revision(pod).equals(state.current())) {
            rolledBack++;
        }
    }

    private boolean outdated(Pod pod) {
        return !StatefulSetSnapshot.revision(pod).equals(state.update())
                && !OwnerReferences.terminating(pod)
                && !PodState.finished(pod);
    }
}
