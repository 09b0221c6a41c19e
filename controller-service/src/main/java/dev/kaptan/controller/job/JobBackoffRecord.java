package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The failures since the last success, from which the wait before the next Pod follows.
 *
 * @param last when the latest of them happened; null without failures
 */
record JobBackoffRecord(int failures, @Nullable Instant last) {
    static final JobBackoffRecord NONE = new JobBackoffRecord(0, null);

    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** The streak after more Pods have ended. */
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

    /** How long no new Pod may be made: 10 s, doubled with every failure, at most 10 minutes. */
    Duration left(Instant now) {
        if (failures == 0 || last == null) {
            return Duration.ZERO;
        }
        var wait = FIRST;
        for (int i = 1; i < failures && wait.compareTo(LONGEST) < 0; i++) {
            wait = wait.multipliedBy(2);
        }
        var end = last.plus(wait.compareTo(LONGEST) > 0 ? LONGEST : wait);
        return end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
    }
}
