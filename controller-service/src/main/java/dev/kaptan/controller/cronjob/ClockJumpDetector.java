package dev.kaptan.controller.cronjob;

import dev.kaptan.client.workqueue.DelayScheduler;

import java.time.Duration;
import java.time.InstantSource;

/**
 * Detects, once a minute, that the system clock was changed or the host was suspended. Timers
 * measure elapsed time, so after a jump they no longer match the CronJobs' schedules.
 */
final class ClockJumpDetector implements AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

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
        var expected = clock.instant().plus(CHECK_INTERVAL);
        delayer.after(
                CHECK_INTERVAL,
                () -> {
                    if (closed) {
                        return;
                    }
                    var off = Duration.between(expected, clock.instant()).abs();
                    start();
                    if (off.compareTo(TOLERANCE) > 0) {
                        onJump.run();
                    }
                });
    }

    @Override
    public void close() {
        closed = true;
    }
}
