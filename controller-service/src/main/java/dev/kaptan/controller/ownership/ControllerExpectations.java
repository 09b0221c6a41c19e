package dev.kaptan.controller.ownership;

import dev.kaptan.client.cache.ObjectKey;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Tracks the Pod creations and deletions that an owner is waiting to see in the informer cache,
 * like upstream's {@code ControllerExpectations}. The owner makes no further changes until then, so
 * that a stale cache never causes duplicate Pods.
 */
final class ControllerExpectations {
    /** Upstream's ExpectationsTimeout: a lost watch event must not block an owner forever. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Map<ObjectKey, Expectation> byOwner = new ConcurrentHashMap<>();
    private final InstantSource clock;

    ControllerExpectations(InstantSource clock) {
        this.clock = clock;
    }

    private record Expectation(int creations, Set<String> deletions, Instant since) {
        Expectation created(int count) {
            return new Expectation(Math.max(0, creations - count), deletions, since);
        }

        Expectation deleted(String uid) {
            return new Expectation(
                    creations,
                    deletions.stream()
                            .filter(each -> !each.equals(uid))
                            .collect(Collectors.toUnmodifiableSet()),
                    since);
        }
    }

    void expectCreations(ObjectKey owner, int count) {
        byOwner.put(owner, new Expectation(count, Set.of(), clock.instant()));
    }

    void expectDeletions(ObjectKey owner, Set<String> podUids) {
        byOwner.put(owner, new Expectation(0, Set.copyOf(podUids), clock.instant()));
    }

    /** Lowers the number of expected creations, after they were observed or have failed. */
    void created(ObjectKey owner, int count) {
        byOwner.computeIfPresent(owner, (key, expectation) -> expectation.created(count));
    }

    /** Removes an expected deletion, after it was observed or has failed. */
    void deleted(ObjectKey owner, String podUid) {
        byOwner.computeIfPresent(owner, (key, expectation) -> expectation.deleted(podUid));
    }

    /** Returns whether the informer cache shows all of the owner's writes. */
    boolean isSatisfied(ObjectKey owner) {
        var expectation = byOwner.get(owner);
        return expectation == null
                || (expectation.creations == 0 && expectation.deletions.isEmpty())
                || expectation.since.plus(TIMEOUT).isBefore(clock.instant());
    }

    void remove(ObjectKey owner) {
        byOwner.remove(owner);
    }
}
