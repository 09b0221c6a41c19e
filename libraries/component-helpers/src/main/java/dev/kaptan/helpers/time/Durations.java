package dev.kaptan.helpers.time;

import java.time.Duration;

/** Arithmetic that {@link Duration} lacks. */
public final class Durations {
    private Durations() {}

    public static Duration max(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }
}
