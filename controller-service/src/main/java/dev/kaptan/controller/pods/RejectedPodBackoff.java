package dev.kaptan.controller.pods;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.helpers.time.Backoff;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Delays the replacement of Pods that their node rejected at admission. Otherwise the scheduler
 * could send replacements to the same node in a hot loop. Upstream has no such backoff.
 */
public final class RejectedPodBackoff {
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

    private RejectedPodBackoff() {}

    /** Returns whether a Pod failed before its node started it. */
    public static boolean isRejected(Pod pod) {
        return PodStatusQueries.phase(pod).equals("Failed")
                && pod.getStatus().getStartTime() == null
                && pod.getStatus().getReason() != null;
    }

    private static boolean isAdmitted(Pod pod) {
        return pod.getStatus() != null && pod.getStatus().getStartTime() != null;
    }

    private static Stream<Instant> created(Collection<Pod> owned, Predicate<Pod> which) {
        return owned.stream()
                .filter(which)
                .map(pod -> ApiTimestamps.parse(pod.getMetadata().getCreationTimestamp()))
                .filter(Objects::nonNull);
    }

    /**
     * Returns how long to wait before creating another Pod; zero for no wait. The backoff doubles
     * with each round of rejected Pods, and resets after a long pause or once a node admits a Pod.
     */
    public static Duration remaining(Collection<Pod> owned, Instant now) {
        var taken = created(owned, RejectedPodBackoff::isAdmitted).max(Comparator.naturalOrder());
        var times =
                created(owned, RejectedPodBackoff::isRejected)
                        .filter(time -> taken.isEmpty() || !time.isBefore(taken.get()))
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .limit(2)
                        .toList();
        if (times.isEmpty()) {
            return Duration.ZERO;
        }
        var newest = times.getFirst();
        var left = Duration.between(now, newest.plus(nextBackoff(newest, times.getLast())));
        return left.isNegative() ? Duration.ZERO : left;
    }

    private static Duration nextBackoff(Instant newest, Instant before) {
        var gap = Duration.between(before, newest);
        if (gap.compareTo(MAX_BACKOFF.multipliedBy(2)) > 0) {
            return INITIAL_BACKOFF;
        }
        var doubled = Backoff.doubled(gap, MAX_BACKOFF);
        return doubled.compareTo(INITIAL_BACKOFF) < 0 ? INITIAL_BACKOFF : doubled;
    }
}
