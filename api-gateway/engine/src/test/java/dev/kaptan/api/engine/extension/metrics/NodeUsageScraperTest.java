package dev.kaptan.api.engine.extension.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class NodeUsageScraperTest {

    /**
     * A scrape for the second caller would hang like the first, with no caller left to cancel it.
     */
    @Test
    void aHangingNodeIsNotScrapedAgainForWaitingCallers() throws Exception {
        var requested = new AtomicInteger();
        var hangs = new CountDownLatch(1);
        var givenUp = new CountDownLatch(1);
        var usage =
                new NodeUsageScraper(
                        () -> {
                            requested.incrementAndGet();
                            hangs.countDown();
                            awaitUninterrupted(givenUp);
                            throw new IOException("timed out");
                        },
                        Clock.systemUTC());
        var first = new FutureTask<>(usage::get);
        Thread.startVirtualThread(first);
        hangs.await();
        var second = new FutureTask<>(usage::get);
        var waiting = Thread.startVirtualThread(second);
        Polling.await("the second caller").until(() -> waiting.getState() == Thread.State.WAITING);

        givenUp.countDown();

        for (var caller : new FutureTask<?>[] {first, second}) {
            assertThatThrownBy(() -> caller.get(30, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(UncheckedIOException.class);
        }
        assertThat(requested).hasValue(1);
    }

    private static void awaitUninterrupted(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
