package dev.kaptan.client.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

@Timeout(60)
class FirstRequestGateTest {

    private static final int REQUESTS = 10;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore arrived = new Semaphore(0);
    private final Semaphore responses = new Semaphore(0);

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void sendsTheFirstRequestAloneAlsoAfterAFailure() throws Exception {
        var handshake = new FirstRequestGate(Duration.ofHours(1));
        for (int round = 0; round < 2; round++) {
            var requests = sendAll(handshake);
            arrived.acquire();
            assertThat(arrived.tryAcquire(200, TimeUnit.MILLISECONDS)).isFalse();
            responses.release();
            arrived.acquire(REQUESTS - 1);
            responses.release(REQUESTS - 1);
            for (var request : requests) {
                assertThat(request.get()).isEqualTo("answer");
            }
            fail(handshake);
            fail(handshake);
        }
    }

    @Test
    void aHangingFirstRequestDelaysOthersOnlyBriefly() throws Exception {
        sendAll(new FirstRequestGate(Duration.ofMillis(50)));
        assertThat(arrived.tryAcquire(REQUESTS, 50, TimeUnit.SECONDS)).isTrue();
    }

    private static void fail(FirstRequestGate handshake) {
        FirstRequestGate.Request<String> rejected =
                () -> {
                    throw new IOException("refused");
                };
        assertThatThrownBy(() -> handshake.send(rejected)).hasMessage("refused");
    }

    private List<Future<String>> sendAll(FirstRequestGate handshake) {
        return IntStream.range(0, REQUESTS)
                .mapToObj(i -> threads.submit(() -> handshake.send(this::blockingRequest)))
                .toList();
    }

    private String blockingRequest() throws InterruptedException {
        arrived.release();
        responses.acquire();
        return "answer";
    }
}
