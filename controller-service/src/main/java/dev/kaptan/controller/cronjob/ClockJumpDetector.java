package dev.kaptan.controller.cronjob;

import dev.kaptan.client.workqueue.DelayScheduler;

import java.time.Duration;
import java.time.InstantSource;

/**
 * Notices that the clock was set or the machine slept: timers count the time that passes, but runs
 * are due at times of the clock. Costs one look a minute for all CronJobs.
 */
final class ClockJumpDetector implements AutoCloseable {
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration TOLERATED = Duration.ofSeconds(2);

    private final InstantSource clock;
    private final DelayScheduler delayer;
    private final Runnable onJump;
    private volatile boolean closed;

    ClockJumpDetector(InstantSource clock, DelayScheduler delayer, Runnable onJump) {
        this.clock = clock;
        this.delayer = delayer;
        this.onJump = onJump;
    }

    void start() {
        var expected = clock.instant().plus(EVERY);
        delayer.after(
                EVERY,
                () -> {
                    if (closed) {
                        return;
                    }
                    var off = Duration.between(expected, clock.instant()).abs();
                    start();
                    if (off.compareTo(TOLERATED) > 0) {
                        onJump.run();
                    }
                });
    }

    @Override
    public void close() {
        closed = true;
    }
}
