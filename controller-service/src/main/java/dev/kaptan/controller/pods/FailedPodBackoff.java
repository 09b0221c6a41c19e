package dev.kaptan.controller.pods;

import dev.kaptan.helpers.time.Backoff;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Applies exponential backoff before a failed Pod is deleted and recreated, because the node is
 * likely to reject the replacement too. The backoff resets after 30 minutes without a failure.
 */
public final class FailedPodBackoff {
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(15);

    private record BackoffEntry(Duration length, Instant since) {}

    private final Map<String, BackoffEntry> waits = new ConcurrentHashMap<>();

    /**
     * Returns how long to wait before deleting a failed Pod. A result of zero also starts the next
     * backoff, which is twice as long.
     *
     * @param set the Pod's owner; as upstream, a new generation resets the backoff
     * @param member the key that the Pod and its replacements share within the owner
     */
    public Duration remaining(HasMetadata set, String member, Instant now) {
        var meta = set.getMetadata();
        var place = meta.getUid() + "/" + meta.getGeneration() + "/" + member;
        waits.values()
                .removeIf(backoffEntry ->
                        backoffEntry.since.plus(MAX_BACKOFF.multipliedBy(2)).isBefore(now));
        var backoffEntry = waits.get(place);
        if (backoffEntry != null && backoffEntry.since.plus(backoffEntry.length).isAfter(now)) {
            return Duration.between(now, backoffEntry.since.plus(backoffEntry.length));
        }
        var next =
                backoffEntry == null
                        ? INITIAL_BACKOFF
                        : Backoff.doubled(backoffEntry.length, MAX_BACKOFF);
        waits.put(place, new BackoffEntry(next, now));
        return Duration.ZERO;
    }
}
