package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Verifies that an event with many watchers makes them collect later events before they flush. */
@Timeout(120)
class WatchBatchingTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final int WATCHERS = 1250;
    private static final int WRITES = 40;
    private static final Duration PAUSE = Duration.ofMillis(25);

    /** Counts the flushes after the initial one, and the events that they have sent. */
    private static final class CountingSink implements ApiResponse.Frames.Sink {
        private final CountDownLatch opened;
        private final AtomicInteger flushes = new AtomicInteger();
        private final AtomicInteger frames = new AtomicInteger();
        private volatile int flushed;

        CountingSink(CountDownLatch opened) {
            this.opened = opened;
        }

        @Override
        public void frame(byte[] event) {
            frames.incrementAndGet();
        }

        @Override
        public void flush() {
            if (frames.get() == 0) {
                opened.countDown();
                return;
            }
            flushes.incrementAndGet();
            flushed = frames.get();
        }
    }

    @Test
    void watchersOfPopularEventsPauseBetweenFlushesAndMissNothing() throws Exception {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try (var cluster = new TestServer()) {
            var from = Json.text(cluster.get(MAPS), "metadata", "resourceVersion");
            var opened = new CountDownLatch(WATCHERS);
            var sinks = Stream.generate(() -> new CountingSink(opened)).limit(WATCHERS).toList();
            for (var sink : sinks) {
                var watch =
                        (ApiResponse.Watch)
                                cluster.send(
                                        TestServer.call(
                                                "GET",
                                                MAPS + "?watch=true&resourceVersion=" + from,
                                                ""));
                threads.submit(() -> {
                    watch.frames().copyTo(sink);
                    return null;
                });
            }
            opened.await();

            long start = System.nanoTime();
            for (int i = 0; i < WRITES; i++) {
                cluster.post(MAPS, "{\"metadata\":{\"name\":\"c%d\"}}".formatted(i));
                // Lets a watcher without a pause flush every event by itself.
                for (int round = 0; round < 5 && sinks.getLast().flushed <= i; round++) {
                    Thread.sleep(1);
                }
            }
            Polling.await("all events")
                    .until(() -> sinks.stream().allMatch(sink -> sink.flushed >= WRITES));

            long allowed = (System.nanoTime() - start) / PAUSE.toNanos() + 2;
            assertThat(sinks).allMatch(sink -> sink.flushed == WRITES);
            assertThat((long) sinks.getLast().flushes.get()).isLessThanOrEqualTo(allowed);
        } finally {
            threads.shutdownNow();
        }
    }
}
