package dev.kaptan.standalone.supervisor;

import java.util.Optional;

/**
 * How often the supervisor has restarted the cluster since {@code kaptan up}.
 *
 * @param lastTime the time of the last restart, in RFC 3339 format
 * @param lastReason the reason for the last restart
 */
public record RestartHistory(int count, String lastTime, String lastReason) {

    public static final RestartHistory NONE = new RestartHistory(0, "", "");

    /** Returns the restart summary for {@code kaptan status}; empty if there was no restart. */
    public Optional<String> describe() {
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        "restarts %d, the last at %s: %s".formatted(count, lastTime, lastReason));
    }
}
