package dev.kaptan.api.engine.registry.service;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * Claims of addresses in the form of servers from before IPAddress objects. While such servers may
 * still run, which is for an hour from the start of a server that finds claims of theirs, both
 * forms are written, so that no server gives an address away that one of the other version has
 * given.
 */
final class LegacyIpAllocations {

    private static final Duration UPGRADE = Duration.ofHours(1);

    private final KeyValueAllocations claims;
    private final Clock clock;
    private final Instant end;
    private boolean left;

    LegacyIpAllocations(KeyValueAllocations claims, Clock clock) {
        this.claims = claims;
        this.clock = clock;
        this.left = !claims.isEmpty();
        this.end = left ? clock.instant().plus(UPGRADE) : Instant.MIN;
    }

    private boolean matter() {
        return clock.instant().isBefore(end);
    }

    /** Whether no other Service has the address. */
    boolean take(String ip, String owner) {
        return !matter() || claims.take(ip, owner) != AllocationStore.AllocationOutcome.REFUSED;
    }

    void release(String ip, String owner) {
        if (matter()) {
            claims.release(ip, owner);
        }
    }

    /** Removes them once nobody needs them. */
    synchronized void retire() {
        if (left && !matter()) {
            ConcurrentForEach.forEach(claims.all(), claims::release);
            left = false;
        }
    }
}
