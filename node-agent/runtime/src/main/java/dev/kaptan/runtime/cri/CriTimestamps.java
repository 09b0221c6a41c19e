package dev.kaptan.runtime.cri;

import java.time.Instant;

/** Converts CRI timestamps, which are nanoseconds since 1970. */
final class CriTimestamps {
    private CriTimestamps() {}

    static Instant instant(long nanos) {
        return Instant.ofEpochSecond(0, nanos);
    }
}
