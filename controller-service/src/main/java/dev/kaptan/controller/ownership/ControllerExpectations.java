package dev.kaptan.controller.ownership;

import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.plugin.cache.ObjectKey;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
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
    private final DelayScheduler timers;
    private final Consumer<ObjectKey> expired;

    /**
     * @param expired receives an owner whose writes were never observed. A Pod that is created and
     *     deleted between two lists causes no event that would enqueue it.
     */
    ControllerExpectations(
            InstantSource clock, DelayScheduler timers, Consumer<ObjectKey> expired) {
        this.clock = clock;
        this.timers = timers;
        this.expired = expired;
    }

    private record Expectation(int creations, Set<String> deletions, Instant since) {
        boolean isFulfilled() {
            return creations == 0 && deletions.isEmpty();
        }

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
        expect(owner, new Expectation(count, Set.of(), clock.instant()));
    }

    void expectDeletions(ObjectKey owner, Set<String> podUids) {
        expect(owner, new Expectation(0, Set.copyOf(podUids), clock.instant()));
    }

    private void expect(ObjectKey owner, Expectation expectation) {
        byOwner.put(owner, expectation);
        timers.after(
                TIMEOUT.plusSeconds(1),
                () -> {
                    var current = byOwner.get(owner);
                    if (current != null && !current.isFulfilled() && isExpired(current)) {
                        expired.accept(owner);
                    }
                });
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
        return expectation == null || expectation.isFulfilled() || isExpired(expectation);
    }

    private boolean isExpired(Expectation expectation) {
        return expectation.since.plus(TIMEOUT).isBefore(clock.instant());
    }

    void remove(ObjectKey owner) {
        byOwner.remove(owner);
    }
}
