package dev.kaptan.state.ratis;

import java.time.Duration;

/**
 * The limits that trigger a snapshot, each counted since the last one. The byte limit bounds replay
 * time and log size, the entry limit bounds the cost of many small writes, and the interval bounds
 * the log of a quiet member.
 *
 * @param bytes the limit on log bytes; the size of the last snapshot applies if it is larger, so
 *     that snapshots never dominate disk writes
 * @param entries the limit on log entries
 * @param interval the limit on time, which applies only if anything was logged
 */
public record SnapshotPolicy(long bytes, long entries, Duration interval) {

    private static final long DEFAULT_ENTRIES = 100_000;
    private static final Duration DEFAULT_INTERVAL = Duration.ofHours(1);

    public SnapshotPolicy {
        if (bytes <= 0 || entries <= 0 || !interval.isPositive()) {
            throw new IllegalArgumentException(
                    "a snapshot after " + bytes + " bytes, " + entries + " entries, " + interval);
        }
    }

    /**
     * Creates a policy with the given byte limit, etcd's default {@code --snapshot-count} as the
     * entry limit, and a one-hour interval.
     */
    public static SnapshotPolicy ofBytes(long bytes) {
        return new SnapshotPolicy(bytes, DEFAULT_ENTRIES, DEFAULT_INTERVAL);
    }

    boolean isDue(long bytesSince, long entriesSince, long nanosSince, long lastSize) {
        return bytesSince >= Math.max(bytes, lastSize)
                || entriesSince >= entries
                || nanosSince >= interval.toNanos();
    }
}
