package dev.kaptan.agent.volume;

import java.time.Duration;

/** Hears of each attempt to make or update a volume. */
@FunctionalInterface
public interface VolumeOperationListener {

    /**
     * @param plugin as upstream names the type, for example {@code kubernetes.io/secret}
     */
    void tried(String plugin, Duration took, boolean succeeded);
}
