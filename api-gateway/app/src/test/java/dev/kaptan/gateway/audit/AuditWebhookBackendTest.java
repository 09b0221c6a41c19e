package dev.kaptan.gateway.audit;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.audit.AuditWebhookBackend.BatchReceiver;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class AuditWebhookBackendTest {

    private static final Duration LONG = Duration.ofMinutes(10);
    private static final long LARGE_LIMIT = 1 << 20;

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final LinkedBlockingQueue<JsonNode> lists = new LinkedBlockingQueue<>();
    private final CountDownLatch finished = new CountDownLatch(1);

    private AuditWebhookBackend webhook(
            int batch, BatchReceiver receiver, long bytes, Duration shutdownTimeout) {
        var settings =
                new AuditSettings.WebhookSettings(
                        Path.of("unused"), Duration.ofMillis(1), 4, batch, LONG, null);
        return new AuditWebhookBackend(
                settings, receiver, bytes, shutdownTimeout, new AuditMetrics(meters));
    }

    private void receive(byte[] json, Duration timeout) {
        lists.add(Json.parse(json));
    }

    /** Simulates a server that accepts a connection and never responds. */
    private void hang(byte[] json, Duration timeout) throws InterruptedException {
        receive(json, timeout);
        finished.await();
    }

    private static byte[] event(int number) {
        return ("{\"auditID\":\"" + number + "\"}").getBytes(UTF_8);
    }

    private List<String> received() throws InterruptedException {
        JsonNode list = lists.poll(60, TimeUnit.SECONDS);
        assertThat(list).as("a list within a minute").isNotNull();
        return list.path("items").valueStream().map(each -> Json.text(each, "auditID")).toList();
    }

    private double lost(String plugin) {
        return meters.get("apiserver.audit.error").tag("plugin", plugin).counter().count();
    }

    @Test
    void sendsBatchesWhenFullAndTheLastOneOnClose() throws InterruptedException {
        var webhook = webhook(2, this::receive, LARGE_LIMIT, LONG);
        webhook.write(event(1));
        webhook.write(event(2));
        assertThat(received()).containsExactly("1", "2");
        webhook.write(event(3));
        webhook.close();

        JsonNode last = lists.poll();
        assertThat(last)
                .isEqualTo(
                        Json.parse(
                                """
                                {"kind": "EventList", "apiVersion": "audit.k8s.io/v1", "metadata": {},
                                 "items": [{"auditID": "3"}]}
                                """));
        webhook.write(event(4));
        assertThat(lost("buffered")).as("events after the end").isEqualTo(1);
        assertThat(lost("webhook")).isZero();
    }

    @Test
    void retriesAFailedBatchAndCountsItAsLostAfterTheLastAttempt() throws InterruptedException {
        var attempts = new AtomicInteger();
        BatchReceiver gone =
                (json, timeout) -> {
                    int attempt = attempts.incrementAndGet();
                    if (attempt == 2) {
                        throw new OutOfMemoryError("for a moment");
                    }
                    if (attempt != 5) {
                        throw new IOException("gone");
                    }
                    receive(json, timeout);
                };
        try (var webhook = webhook(1, gone, LARGE_LIMIT, LONG)) {
            webhook.write(event(1));
            assertThat(received()).containsExactly("1");
            webhook.write(event(2));
        }
        assertThat(lists).isEmpty();
        assertThat(lost("webhook")).isEqualTo(1);
    }

    /** No request blocks, and the number of events in memory is bounded. */
    @Test
    void dropsEventsWhileTheServerHangs() throws InterruptedException {
        var webhook = webhook(100, this::hang, LARGE_LIMIT, Duration.ofMillis(50));
        for (int number = 1; number <= 4; number++) {
            webhook.write(event(number));
        }
        assertThat(received()).as("a full buffer waits for nothing").hasSize(4);
        int written = 16 * 4 + 4 + 4 + 7; // in flight, in the next batch, buffered, and overflowing
        for (int number = 0; number < written; number++) {
            webhook.write(event(number));
        }
        assertThat(lost("buffered")).isPositive();
        webhook.close();
        assertThat(lost("buffered") + lost("webhook")).isEqualTo(4 + written);
        finished.countDown();
    }

    @Test
    void largeEventsHitTheSizeLimitBeforeTheCountLimit() throws InterruptedException {
        int size = event(10).length;
        var webhook = webhook(100, this::hang, 2L * size, Duration.ofMillis(50));
        webhook.write(event(10));
        assertThat(received()).as("half of the room is taken").containsExactly("10");
        webhook.write(event(11));
        webhook.write(event(12));
        assertThat(lost("buffered")).isEqualTo(1);
        webhook.close();
        assertThat(lost("webhook")).isEqualTo(2);
        finished.countDown();
    }

    @Test
    void theTokenBucketSpreadsOutABurst() {
        var now = new AtomicInteger();
        var bucket = new TokenBucket(new AuditSettings.Throttle(10, 2), now::get);
        assertThat(bucket.take()).isZero();
        assertThat(bucket.take()).isZero();
        assertThat(bucket.take()).isEqualTo(100_000_000);
        assertThat(bucket.take()).isEqualTo(200_000_000);
        now.set(400_000_000);
        assertThat(bucket.take()).isZero();
    }
}
