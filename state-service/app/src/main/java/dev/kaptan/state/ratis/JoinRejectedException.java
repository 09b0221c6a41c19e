package dev.kaptan.state.ratis;

import java.io.IOException;

/**
 * Thrown when the cluster does not accept this member with its current settings. The message
 * explains the fix.
 */
public final class JoinRejectedException extends IOException {

    private static final long serialVersionUID = 1L;

    JoinRejectedException(String message) {
        super(message);
    }
}
