package dev.kaptan.state.ratis;

import java.io.IOException;
import java.time.Duration;

/** A starting member stopped applying its log. Nothing suggests that its files are damaged. */
public final class ReplayStalledException extends IOException {

    private static final long serialVersionUID = 1L;

    ReplayStalledException(String position, Duration timeout) {
        super(
                "log replay made no progress for %d minutes at %s"
                        .formatted(timeout.toMinutes(), position));
    }
}
