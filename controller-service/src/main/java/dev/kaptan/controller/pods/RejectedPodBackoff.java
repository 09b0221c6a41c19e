package dev.kaptan.controller.pods;

import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Pods that their node would not take. Their successors wait: a scheduler that sees room where the
 * node has none would send them there as fast as they are made. Upstream has no such brake.
 */
public final class RejectedPodBackoff {
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private RejectedPodBackoff() {}

    /** Whether a Pod failed before its node began with it. */
    public static boolean isRefused(Pod pod) {
        return PodState.phase(pod).equals("Failed")
                && pod.getStatus().getStartTime() == null
                && pod.getStatus().getReason() != null;
    }

    private static boolean isTaken(Pod pod) {
        return pod.getStatus() != null && pod.getStatus().getStartTime() != null;
    }

    private static Stream<Instant> created(Collection<Pod> owned, Predicate<Pod> which) {
        return owned.stream()
                .filter(which)
                .map(pod -> ApiTimestamps.parse(pod.getMetadata().getCreationTimestamp()))
                .filter(Objects::nonNull);
    }

    /**
     * How long no new Pod may be made; zero for not at all. The wait doubles from one round of
     * refused Pods to the next, and begins anew after a long time without, or with a Pod that a
     * node took.
     */
    public static Duration wait(Collection<Pod> owned, Instant now) {
        var taken = created(owned, RejectedPodBackoff::isTaken).max(Comparator.naturalOrder());
        var times =
                created(owned, RejectedPodBackoff::isRefused)
                        .filter(time -> taken.isEmpty() || !time.isBefore(taken.get()))
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .limit(2)
                        .toList();
        if (times.isEmpty()) {
            return Duration.ZERO;
        }
        var newest = times.getFirst();
        var left = Duration.between(now, newest.plus(after(newest, times.getLast())));
        return left.isNegative() ? Duration.ZERO : left;
    }

    private static Duration after(Instant newest, Instant before) {
        var gap = Duration.between(before, newest);
        if (gap.compareTo(LONGEST.multipliedBy(2)) > 0) {
            return FIRST;
        }
        var doubled = gap.multipliedBy(2);
        if (doubled.compareTo(FIRST) < 0) {
            return FIRST;
        }
        return doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled;
    }
}
