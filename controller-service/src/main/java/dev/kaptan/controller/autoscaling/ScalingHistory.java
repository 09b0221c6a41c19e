package dev.kaptan.controller.autoscaling;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An autoscaler's past recommendations and scale events. Entries are dropped once they are too old
 * for any stabilization window or policy period.
 */
record ScalingHistory(
        List<TimestampedReplicas> recommendations, List<TimestampedReplicas> changes) {

    /** The longest stabilization window or policy period that the API allows. */
    private static final Duration RETENTION = Duration.ofHours(1);

    /**
     * A history entry.
     *
     * @param replicas the recommended count, or the change in the count
     */
    record TimestampedReplicas(Instant at, int replicas) {}

    ScalingHistory {
        recommendations = List.copyOf(recommendations);
        changes = List.copyOf(changes);
    }

    /**
     * Creates the history of a new autoscaler, with the current replica count as its first
     * recommendation.
     */
    static ScalingHistory initial(int replicas, Instant now) {
        return new ScalingHistory(List.of(new TimestampedReplicas(now, replicas)), List.of());
    }

    ScalingHistory recommended(int replicas, Instant now) {
        return new ScalingHistory(with(recommendations, replicas, now), changes);
    }

    ScalingHistory changed(int by, Instant now) {
        return new ScalingHistory(recommendations, with(changes, by, now));
    }

    private static List<TimestampedReplicas> with(
            List<TimestampedReplicas> samples, int replicas, Instant now) {
        var kept = new ArrayList<TimestampedReplicas>();
        samples.stream()
                .filter(each -> !each.at().isBefore(now.minus(RETENTION)))
                .forEach(kept::add);
        kept.add(new TimestampedReplicas(now, replicas));
        return kept;
    }

    /** Returns the recommendations made after the given time. */
    Stream<Integer> recommendedAfter(Instant since) {
        return recommendations.stream()
                .filter(each -> each.at().isAfter(since))
                .map(TimestampedReplicas::replicas);
    }

    /** Returns the net change in replicas after the given time. */
    int changeAfter(Instant since) {
        return changes.stream()
                .filter(each -> each.at().isAfter(since))
                .mapToInt(TimestampedReplicas::replicas)
                .sum();
    }
}
