package dev.kaptan.agent.status;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Formats timestamps like {@code metav1.Time}: in whole seconds. */
final class StatusTimestampFormatter {

    private StatusTimestampFormatter() {}

    static String seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
