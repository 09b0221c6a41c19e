package dev.kaptan.standalone.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.component.StartupException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CountDownLatch;

@Timeout(60)
class StopSignalTest {

    private final StopSignal stop = new StopSignal();

    /** The first start may spend minutes downloading an engine. */
    @Test
    void interruptsAnEndlessWait() throws Exception {
        stop.runUntilStopped(() -> {
            Thread.startVirtualThread(stop::send);
            new CountDownLatch(1).await();
        });
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        stop.await();
    }

    @Test
    void startsNoTaskAfterItIsSent() throws Exception {
        stop.send();
        stop.runUntilStopped(() -> {
            throw new AssertionError("it has begun");
        });
    }

    @Test
    void rethrowsFailuresThatItDidNotCause() {
        assertThatThrownBy(() ->
                        stop.runUntilStopped(() -> {
                            throw new StartupException("the cluster was not ready", null);
                        }))
                .hasMessage("the cluster was not ready");
    }
}
