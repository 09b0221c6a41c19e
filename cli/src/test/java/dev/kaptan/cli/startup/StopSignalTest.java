package dev.kaptan.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CountDownLatch;

@Timeout(60)
class StopSignalTest {

    private final StopSignal stop = new StopSignal();

    /** A first start may fetch an engine for minutes. */
    @Test
    void endsAWaitThatHasNoEnd() throws Exception {
        stop.orUntil(() -> {
            Thread.startVirtualThread(stop::send);
            new CountDownLatch(1).await();
        });
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        stop.await();
    }

    @Test
    void letsNothingBeginAfterIt() throws Exception {
        stop.send();
        stop.orUntil(() -> {
            throw new AssertionError("it has begun");
        });
    }

    @Test
    void keepsNoFailureToItselfThatItDidNotCause() {
        assertThatThrownBy(() ->
                        stop.orUntil(() -> {
                            throw new StartupException("the cluster was not ready", null);
                        }))
                .hasMessage("the cluster was not ready");
    }
}
