package dev.kaptan.plugin.scheduler;

import dev.kaptan.plugin.Plugin;

import java.time.Duration;

/**
 * A plugin of the scheduler. It is enabled in every profile that does not disable it by name.
 *
 * <p>Filter, score, reserve and permit are called for one Pod at a time, and no other Pod is
 * scheduled meanwhile, so they should not make API requests. The other calls are concurrent. A call
 * that throws or times out fails the Pod's attempt: the Pod gets a {@code FailedScheduling} Event
 * and is retried with backoff.
 */
public sealed interface SchedulerPlugin extends Plugin
        permits FilterPlugin, ScorePlugin, ReservePlugin, PermitPlugin, BindPlugin {

    /**
     * Passes the scheduler's services to the plugin, before any other call. The caches have not
     * synced yet. If the call throws or takes more than a minute, the scheduler does not start.
     */
    default void initialize(Handle handle) {}

    /** Returns how long one call may take. The default is 5 seconds, as for an extender. */
    @Override
    default Duration timeout() {
        return Duration.ofSeconds(5);
    }
}
