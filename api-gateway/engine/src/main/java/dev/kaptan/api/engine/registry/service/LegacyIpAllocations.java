package dev.kaptan.api.engine.registry.service;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * IP allocations in the format of servers that predate IPAddress objects. Such servers may still
 * run for an hour after a server that finds their allocations has started. During that time both
 * formats are written, so that neither version allocates an IP that the other has assigned.
 */
final class LegacyIpAllocations {

    private static final Duration UPGRADE_PERIOD = Duration.ofHours(1);

    private final KeyValueAllocations claims;
    private final Clock clock;
    private final Instant end;
    private boolean left;

    LegacyIpAllocations(KeyValueAllocations claims, Clock clock) {
        this.claims = claims;
        this.clock = clock;
        this.left = !claims.isEmpty();
        this.end = left ? clock.instant().plus(UPGRADE_PERIOD) : Instant.MIN;
    }

    private boolean isUpgradeInProgress() {
        return clock.instant().isBefore(end);
    }

    /** Allocates the IP; returns false if another Service holds it. */
    boolean allocate(String ip, String owner) {
        return !isUpgradeInProgress()
                || claims.allocate(ip, owner) != AllocationStore.AllocationOutcome.UNAVAILABLE;
    }

    void release(String ip, String owner) {
        if (isUpgradeInProgress()) {
            claims.release(ip, owner);
        }
    }

    /** Deletes the legacy allocations once the upgrade period has ended. */
    synchronized void retire() {
        if (left && !isUpgradeInProgress()) {
            ConcurrentForEach.forEach(claims.all(), claims::release);
            left = false;
        }
    }
}
