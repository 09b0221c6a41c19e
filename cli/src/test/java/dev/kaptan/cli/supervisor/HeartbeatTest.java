package dev.kaptan.cli.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.concurrent.Semaphore;

@Timeout(120)
class HeartbeatTest {

    private static final Duration PERIOD = Duration.ofMillis(5);
    private static final FileTime OLD = FileTime.fromMillis(1000);

    @TempDir Path directory;

    /** Counts the checks, each of which reads the collector's time twice. */
    private final Semaphore readings = new Semaphore(0);

    private volatile boolean thrashing;
    private long gcMillis;

    private Heartbeat start() {
        return new Heartbeat(
                directory.resolve("heartbeat"),
                PERIOD,
                () -> {
                    readings.release();
                    gcMillis += thrashing ? Duration.ofHours(1).toMillis() : 0;
                    return gcMillis;
                });
    }

    private boolean beats() throws Exception {
        awaitTwoChecks();
        Files.setLastModifiedTime(directory.resolve("heartbeat"), OLD);
        awaitTwoChecks();
        return !Files.getLastModifiedTime(directory.resolve("heartbeat")).equals(OLD);
    }

    private void awaitTwoChecks() throws InterruptedException {
        readings.drainPermits();
        readings.acquire(5);
    }

    @Test
    void stopsWhileTheProbeFails() throws Exception {
        try (var heartbeat = start()) {
            try (var probe = heartbeat.registerProbe(() -> false)) {
                assertThat(beats()).isFalse();
            }
            assertThat(beats()).isTrue();
        }
    }

    @Test
    void stopsWhileTheProcessOnlyCollectsGarbage() throws Exception {
        try (var heartbeat = start()) {
            assertThat(beats()).isTrue();
            thrashing = true;
            assertThat(beats()).isFalse();
        }
    }
}
