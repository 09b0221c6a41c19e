package dev.kaptan.observation.cluster;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;

/**
 * Paces an observer, and is its clock. That clock slows down while this JVM is short of CPU: the
 * API server is then late too, and a client that waits for it is not silent. For one thread, except
 * that any may read the time.
 */
public final class Poller implements InstantSource {
    private static final Duration INTERVAL = Duration.ofMillis(10);
    private static final Duration LONGEST_STEP = INTERVAL.multipliedBy(2);

    private final InstantSource clock;
    private Instant polledAt;
    private volatile Instant now;

    /**
     * @param clock a monotonic one
     */
    public Poller(InstantSource clock) {
        this.clock = clock;
        polledAt = clock.instant();
        now = polledAt;
    }

    /** Waits for an interval, and behind the tasks that the API server has queued. */
    public void await() throws InterruptedException {
        Thread.sleep(INTERVAL);
        BlockingIoThreads.builder().start(() -> {}).join();
        var previous = polledAt;
        polledAt = clock.instant();
        now =
                now.plus(
                        Collections.min(
                                List.of(Duration.between(previous, polledAt), LONGEST_STEP)));
    }

    /** Returns the time of the last poll. */
    @Override
    public Instant instant() {
        return now;
    }
}
