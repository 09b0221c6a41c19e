package dev.kaptan.agent.shutdown;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * How long Pods have to end before the machine goes down, by the least priority of each group. Pods
 * of the lowest one end first (the kubelet's {@code shutdownGracePeriodByPodPriority}).
 */
public record ShutdownGracePeriods(NavigableMap<Integer, Duration> byPriority) {
    /** Pods that end together, and the time that they have. */
    record PriorityGroup(Duration period, List<Pod> pods) {}

    public ShutdownGracePeriods {
        byPriority = Collections.unmodifiableNavigableMap(new TreeMap<>(byPriority));
    }

    /**
     * The kubelet's {@code shutdownGracePeriod} and {@code shutdownGracePeriodCriticalPods}.
     *
     * @param total for all Pods; zero to end none
     * @param critical the part of it that critical Pods have after the others
     */
    public static ShutdownGracePeriods of(Duration total, Duration critical) {
        var periods = new TreeMap<Integer, Duration>();
        if (!total.isZero()) {
            periods.put(0, total.minus(critical));
            periods.put(PodAccessors.SYSTEM_CRITICAL, critical);
        }
        return new ShutdownGracePeriods(periods);
    }

    public boolean isEmpty() {
        return byPriority.isEmpty();
    }

    /** What all groups take together. */
    public Duration total() {
        return byPriority.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /** Groups without Pods are left out. */
    List<PriorityGroup> groups(Collection<Pod> pods) {
        var groups = new TreeMap<Integer, List<Pod>>();
        for (var pod : pods) {
            groups.computeIfAbsent(group(pod), unseen -> new ArrayList<>()).add(pod);
        }
        return groups.entrySet().stream()
                .map(entry ->
                        new PriorityGroup(
                                Objects.requireNonNull(byPriority.get(entry.getKey())),
                                List.copyOf(entry.getValue())))
                .toList();
    }

    /** Those below the lowest group belong to it. */
    private int group(Pod pod) {
        var least = byPriority.floorKey(Objects.requireNonNullElse(pod.getSpec().getPriority(), 0));
        return least == null ? byPriority.firstKey() : least;
    }
}
