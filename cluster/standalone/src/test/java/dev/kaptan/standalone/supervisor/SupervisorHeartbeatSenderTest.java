package dev.kaptan.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(120)
class SupervisorHeartbeatSenderTest {

    private static final Duration PERIOD = Duration.ofMillis(5);

    /** Counts the checks; each reads the garbage collection time twice. */
    private final Semaphore readings = new Semaphore(0);

    private final AtomicInteger reports = new AtomicInteger();
    private volatile boolean thrashing;
    private long gcMillis;

    private SupervisorHeartbeatSender start() {
        return new SupervisorHeartbeatSender(
                reports::incrementAndGet,
                PERIOD,
                () -> {
                    readings.release();
                    gcMillis += thrashing ? Duration.ofHours(1).toMillis() : 0;
                    return gcMillis;
                });
    }

    private boolean beats() throws InterruptedException {
        awaitTwoChecks();
        int before = reports.get();
        awaitTwoChecks();
        return reports.get() > before;
    }

    private void awaitTwoChecks() throws InterruptedException {
        readings.drainPermits();
        readings.acquire(5);
    }

    @Test
    void stopsWhileTheProbeFails() throws Exception {
        try (var heartbeat = start()) {
            try (var _ = heartbeat.registerProbe(() -> false)) {
                assertThat(beats()).isFalse();
            }
            assertThat(beats()).isTrue();
        }
    }

    @Test
    void stopsWhileTheProcessOnlyCollectsGarbage() throws Exception {
        try (var _ = start()) {
            assertThat(beats()).isTrue();
            thrashing = true;
            assertThat(beats()).isFalse();
        }
    }
}
