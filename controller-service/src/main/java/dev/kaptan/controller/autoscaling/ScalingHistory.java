package dev.kaptan.controller.autoscaling;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an autoscaler remembers: its recommendations and its changes. Both are forgotten when no
 * window reaches back to them.
 */
record ScalingHistory(List<TimestampedReplicas> recommendations, List<TimestampedReplicas> changes) {

    /** The longest window and the longest period that the API allows. */
    private static final Duration LONGEST = Duration.ofHours(1);

    /**
     * @param replicas recommended, or by how many the size changed
     */
    record TimestampedReplicas(Instant at, int replicas) {}

    ScalingHistory {
        recommendations = List.copyOf(recommendations);
        changes = List.copyOf(changes);
    }

    /** Of an autoscaler that begins: the present size is its first recommendation. */
    static ScalingHistory begin(int replicas, Instant now) {
        return new ScalingHistory(List.of(new TimestampedReplicas(now, replicas)), List.of());
    }

    ScalingHistory recommended(int replicas, Instant now) {
        return new ScalingHistory(with(recommendations, replicas, now), changes);
    }

    ScalingHistory changed(int by, Instant now) {
        return new ScalingHistory(recommendations, with(changes, by, now));
    }

    private static List<TimestampedReplicas> with(List<TimestampedReplicas> moments, int replicas, Instant now) {
        var kept = new ArrayList<TimestampedReplicas>();
        moments.stream().filter(each -> !each.at().isBefore(now.minus(LONGEST))).forEach(kept::add);
        kept.add(new TimestampedReplicas(now, replicas));
        return kept;
    }

    /** What was recommended after a moment. */
    Stream<Integer> recommendedAfter(Instant moment) {
        return recommendations.stream()
                .filter(each -> each.at().isAfter(moment))
                .map(TimestampedReplicas::replicas);
    }

    /** By how many the size has changed after a moment. */
    int changeAfter(Instant moment) {
        return changes.stream()
                .filter(each -> each.at().isAfter(moment))
                .mapToInt(TimestampedReplicas::replicas)
                .sum();
    }
}
