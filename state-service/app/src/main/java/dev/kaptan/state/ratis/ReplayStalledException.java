package dev.kaptan.state.ratis;

import java.io.IOException;
import java.time.Duration;

/**
 * Thrown when a starting member stops making progress replaying its log. It does not indicate
 * corrupt files.
 */
public final class ReplayStalledException extends IOException {

    private static final long serialVersionUID = 1L;

    ReplayStalledException(String position, Duration timeout) {
        super(
                "log replay made no progress for %d minutes at %s"
                        .formatted(timeout.toMinutes(), position));
    }
}
