package dev.kaptan.state.node;

import java.time.Duration;

/**
 * How much history automatic compaction retains.
 *
 * @param time the minimum age of a compacted revision, or 0 for no age limit. Revisions may be kept
 *     up to twice as long. kube-apiserver uses 5 minutes.
 * @param revisions the number of revisions kept before the latest, or 0 for no limit
 * @param bytes the approximate heap limit for superseded versions
 */
public record HistoryRetention(Duration time, long revisions, long bytes) {

    public HistoryRetention {
        if (time.isNegative() || revisions < 0 || bytes <= 0) {
            throw new IllegalArgumentException(
                    "history of " + time + ", " + revisions + " revisions, " + bytes + " bytes");
        }
    }
}
