package dev.kaptan.controller.job;

import dev.kaptan.helpers.time.Backoff;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The Pod failures since the last success, which determine the backoff before the next Pod.
 *
 * @param last the time of the latest failure; null if there are none
 */
record JobBackoffRecord(int failures, @Nullable Instant last) {
    static final JobBackoffRecord NONE = new JobBackoffRecord(0, null);

    private static final Backoff BACKOFF =
            Backoff.exponential(Duration.ofSeconds(10), Duration.ofMinutes(10));

    /** Returns the record after more Pods have terminated. */
    JobBackoffRecord after(List<Pod> succeeded, List<Pod> failed) {
        var ends = failed.stream().map(PodFinishTime::of).sorted().toList();
        if (succeeded.isEmpty()) {
            return ends.isEmpty()
                    ? this
                    : new JobBackoffRecord(failures + ends.size(), ends.getLast());
        }
        var success =
                succeeded.stream()
                        .map(PodFinishTime::of)
                        .max(Instant::compareTo)
                        .orElse(Instant.EPOCH);
        var later = ends.stream().filter(end -> end.isAfter(success)).toList();
        return later.isEmpty() ? NONE : new JobBackoffRecord(later.size(), later.getLast());
    }

    /**
     * Returns the remaining backoff. It starts at 10 s and doubles with every failure, up to 10
     * minutes.
     */
    Duration remainingBackoff(Instant now) {
        if (failures == 0 || last == null) {
            return Duration.ZERO;
        }
        var end = last.plus(BACKOFF.after(failures - 1));
        return end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
    }
}
