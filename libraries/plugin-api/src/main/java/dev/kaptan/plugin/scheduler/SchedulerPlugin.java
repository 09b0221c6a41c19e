package dev.kaptan.plugin.scheduler;

import dev.kaptan.plugin.Plugin;

import java.time.Duration;

/** A plugin of the scheduler. */
public interface SchedulerPlugin extends Plugin {

    /** Returns how long one call may take. */
    @Override
    default Duration timeout() {
        return Duration.ofSeconds(5);
    }
}
