package dev.kaptan.state.ratis;

import java.io.IOException;

/** Thrown when the data directory belongs to a different cluster. The message explains the fix. */
public final class ClusterMismatchException extends IOException {

    private static final long serialVersionUID = 1L;

    ClusterMismatchException(String message) {
        super(message);
    }
}
