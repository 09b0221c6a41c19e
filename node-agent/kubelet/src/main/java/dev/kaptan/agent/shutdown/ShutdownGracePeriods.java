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
 * The shutdown grace periods of Pod groups, by each group's minimum priority. The lowest-priority
 * group terminates first (the kubelet's {@code shutdownGracePeriodByPodPriority}).
 */
public record ShutdownGracePeriods(NavigableMap<Integer, Duration> byPriority) {
    /** Pods that terminate together, and their grace period. */
    record PriorityGroup(Duration period, List<Pod> pods) {}

    public ShutdownGracePeriods {
        byPriority = Collections.unmodifiableNavigableMap(new TreeMap<>(byPriority));
    }

    /**
     * Creates the periods from the kubelet's {@code shutdownGracePeriod} and {@code
     * shutdownGracePeriodCriticalPods}.
     *
     * @param total the time for all Pods; zero disables graceful shutdown
     * @param critical the part of {@code total} reserved for critical Pods, which terminate last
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

    /** Returns the sum of all periods. */
    public Duration total() {
        return byPriority.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /** Groups the Pods by priority, lowest first, omitting empty groups. */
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

    /**
     * Returns the minimum priority of the Pod's group. A Pod below all groups joins the lowest one.
     */
    private int group(Pod pod) {
        var least = byPriority.floorKey(Objects.requireNonNullElse(pod.getSpec().getPriority(), 0));
        return least == null ? byPriority.firstKey() : least;
    }
}
