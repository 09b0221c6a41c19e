package dev.kaptan.api.engine.rest.service;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * IP allocations in the format of Kaptan versions that predate IPAddress objects. If any exist at
 * startup, both formats are written for one hour, so that old and new servers never allocate the
 * same IP during an upgrade.
 */
final class LegacyIpAllocations {

    private static final Duration UPGRADE_PERIOD = Duration.ofHours(1);

    private final KeyValueAllocationStore claims;
    private final Clock clock;
    private final Instant end;
    private boolean left;

    LegacyIpAllocations(KeyValueAllocationStore claims, Clock clock) {
        this.claims = claims;
        this.clock = clock;
        this.left = !claims.isEmpty();
        this.end = left ? clock.instant().plus(UPGRADE_PERIOD) : Instant.MIN;
    }

    private boolean isUpgradeInProgress() {
        return clock.instant().isBefore(end);
    }

    /**
     * Also allocates the IP in the legacy format during an upgrade. Returns false if another
     * Service holds it.
     */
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
