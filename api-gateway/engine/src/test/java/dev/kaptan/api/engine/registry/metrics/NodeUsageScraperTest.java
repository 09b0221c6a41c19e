package dev.kaptan.api.engine.registry.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class NodeUsageScraperTest {

    /** A call for the second caller would hang as the first one did, and nobody would end it. */
    @Test
    void aNodeThatHangsIsNotAskedAgainForThoseWhoWaitedMeanwhile() throws Exception {
        var asked = new AtomicInteger();
        var hangs = new CountDownLatch(1);
        var givenUp = new CountDownLatch(1);
        var usage =
                new NodeUsageScraper(
                        () -> {
                            asked.incrementAndGet();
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
        while (waiting.getState() != Thread.State.WAITING) {
            Thread.sleep(1);
        }

        givenUp.countDown();

        for (var caller : new FutureTask<?>[] {first, second}) {
            assertThatThrownBy(() -> caller.get(30, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(UncheckedIOException.class);
        }
        assertThat(asked).hasValue(1);
    }

    private static void awaitUninterrupted(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
