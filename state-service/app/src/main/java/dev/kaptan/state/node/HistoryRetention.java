package dev.kaptan.state.node;

import java.time.Duration;

/**
 * How much history automatic compaction retains.
 *
 * @param time history is kept between one and two times this long, or regardless of age if 0;
 *     kube-apiserver keeps 5 minutes
 * @param revisions the number of revisions kept before the latest, or 0 for no limit
 * @param bytes approximate heap limit for superseded versions, which protects the member itself
 */
public record HistoryRetention(Duration time, long revisions, long bytes) {

    public HistoryRetention {
        if (time.isNegative() || revisions < 0 || bytes <= 0) {
            throw new IllegalArgumentException(
                    "history of " + time + ", " + revisions + " revisions, " + bytes + " bytes");
        }
    }
}
