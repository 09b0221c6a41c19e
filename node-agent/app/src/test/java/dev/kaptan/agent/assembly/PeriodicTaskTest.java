package dev.kaptan.agent.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

class PeriodicTaskTest {

    @Test
    void continuesAfterAFailureAndStopsWhenInterrupted() {
        var syncs = new AtomicInteger();
        Runnable failing =
                () -> {
                    if (syncs.incrementAndGet() == 3) {
                        Thread.currentThread().interrupt();
                    }
                    throw new IllegalStateException("odd");
                };
        new PeriodicTask("a test", Duration.ofMillis(1), failing).run();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(syncs).hasValue(3);
    }
}
