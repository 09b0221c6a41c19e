package dev.kaptan.controller.pods;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Waits longer and longer before a failed Pod is deleted and made anew, because a node agent that
 * refuses a Pod refuses the next one too. Forgets a place after twice the longest wait.
 */
public final class FailedPodBackoff {
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(15);

    private record BackoffEntry(Duration length, Instant since) {}

    private final Map<String, BackoffEntry> waits = new ConcurrentHashMap<>();

    /**
     * How long the Pod must stay; when nothing is left, the next wait begins.
     *
     * @param set the Pod's owner. A changed one may be a corrected one, so that its Pods do not
     *     wait for what failed before, as upstream
     * @param member what the Pod and its successors have in common in that set
     */
    public Duration left(HasMetadata set, String member, Instant now) {
        var meta = set.getMetadata();
        var place = meta.getUid() + "/" + meta.getGeneration() + "/" + member;
        waits.values().removeIf(wait -> wait.since.plus(LONGEST.multipliedBy(2)).isBefore(now));
        var wait = waits.get(place);
        if (wait != null && wait.since.plus(wait.length).isAfter(now)) {
            return Duration.between(now, wait.since.plus(wait.length));
        }
        var next = wait == null ? FIRST : wait.length.multipliedBy(2);
        waits.put(place, new BackoffEntry(next.compareTo(LONGEST) > 0 ? LONGEST : next, now));
        return Duration.ZERO;
    }
}
