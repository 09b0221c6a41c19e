package dev.kaptan.client.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

@Timeout(60)
class ResponseLimitInterceptorTest {

    private static final int MAX_BYTES = 100_000;

    private final CountDownLatch cancelled = new CountDownLatch(1);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Credentials credentials() {
        return new Credentials.Explicit(
                "http://127.0.0.1:" + server.getAddress().getPort(), null, null, null, "t");
    }

    private KubernetesClient client(Duration timeout) {
        return KubernetesClientFactory.open(
                credentials(), "test", new ResponseLimitInterceptor(MAX_BYTES, timeout));
    }

    /** Sends spaces until the client closes the connection. */
    private void respondEndlessly(int bytes, Duration pause) {
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    try (var body = exchange.getResponseBody()) {
                        while (true) {
                            body.write(" ".repeat(bytes).getBytes(UTF_8));
                            body.flush();
                            LockSupport.parkNanos(pause.toNanos());
                        }
                    } catch (IOException closed) {
                        cancelled.countDown();
                    }
                });
    }

    @Test
    void everyConnectionHasLimits() {
        try (var first = KubernetesClientFactory.open(credentials(), "test");
                var second =
                        KubernetesClientFactory.withoutCredentials(first, new Interceptor() {})) {
            for (var each : List.of(first, second)) {
                var builder =
                        (StandardHttpClientBuilder<?, ?, ?>) each.getHttpClient().newBuilder();
                assertThat(builder.getInterceptors().values())
                        .hasAtLeastOneElementOfType(ResponseLimitInterceptor.class);
            }
        }
    }

    @Test
    void cancelsAResponseThatIsTooLarge() throws InterruptedException {
        respondEndlessly(10_000, Duration.ofMillis(1));
        try (var client = client(Duration.ofMinutes(5))) {
            assertThatThrownBy(() -> client.nodes().withName("a").get())
                    .rootCause()
                    .hasMessage("the response to GET /api/v1/nodes/a is larger than 100000 bytes");
            cancelled.await();
        }
    }

    @Test
    void cancelsAResponseThatNeverEnds() throws InterruptedException {
        respondEndlessly(1, Duration.ofMillis(10));
        try (var client = client(Duration.ofMillis(100))) {
            assertThatThrownBy(() -> client.raw("/slow"))
                    .hasRootCauseInstanceOf(TimeoutException.class);
            cancelled.await();
        }
    }

    @Test
    void doesNotLimitStreams() throws Exception {
        respondEndlessly(10_000, Duration.ofMillis(5));
        try (var client = client(Duration.ofMillis(1))) {
            var http = client.getHttpClient();
            var request = http.newHttpRequestBuilder().uri(client.getMasterUrl() + "watch").build();
            try (var body = http.sendAsync(request, InputStream.class).get().body()) {
                assertThat(body.readNBytes(2 * MAX_BYTES)).hasSize(2 * MAX_BYTES);
            }
        }
    }

    @Test
    void aListOfLargeObjectsIsReadInSmallerPages() {
        server.createContext(
                "/",
                exchange -> {
                    String query = exchange.getRequestURI().getQuery();
                    String padding = query.contains("limit=500") ? " ".repeat(MAX_BYTES) : "";
                    boolean last = query.contains("continue=next");
                    byte[] page =
                            ("{\"metadata\":{\"continue\":\"%s\"},%s\"items\":[{\"metadata\":{\"name\":\"%s\"}}]}")
                                    .formatted(last ? "" : "next", padding, last ? "b" : "a")
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, page.length);
                    try (var body = exchange.getResponseBody()) {
                        body.write(page);
                    }
                });
        try (var client = client(Duration.ofMinutes(5))) {
            assertThat(ListPager.list(options -> client.nodes().list(options)))
                    .extracting(node -> node.getMetadata().getName())
                    .containsExactly("a", "b");
        }
    }
}
