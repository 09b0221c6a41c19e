package dev.kaptan.agent.volume;

import java.time.Duration;

/** A listener for attempts to set up or update a volume. */
@FunctionalInterface
public interface VolumeOperationListener {

    /**
     * Called after each attempt.
     *
     * @param plugin upstream's name of the volume plugin, for example {@code kubernetes.io/secret}
     */
    void onAttempt(String plugin, Duration took, boolean succeeded);
}
