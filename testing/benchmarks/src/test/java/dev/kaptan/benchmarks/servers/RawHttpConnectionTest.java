package dev.kaptan.benchmarks.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

@Tag("integration")
class RawHttpConnectionTest {

    private static final String LONG = "x".repeat(99_999) + "\n";

    private HttpServer server;
    private RawHttpConnection connection;

    @BeforeEach
    void start() throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        stubResponse("/counted", 200, LONG, LONG.length());
        stubResponse("/chunked", 200, LONG.repeat(3), 0);
        stubResponse("/refused", 409, "it exists", 0);
        server.start();
        connection =
                new RawHttpConnection(new Socket(loopback, server.getAddress().getPort()), null);
    }

    private void stubResponse(String path, int code, String body, int length) {
        server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().readAllBytes();
                        exchange.sendResponseHeaders(code, length);
                        exchange.getResponseBody().write(body.getBytes(UTF_8));
                    }
                });
    }

    @AfterEach
    void stop() throws IOException {
        connection.close();
        server.stop(0);
    }

    @Test
    void readsEveryResponseFullyAndThrowsOnAnErrorStatus() throws IOException {
        assertThat(connection.get("/chunked")).isEqualTo(300_000);
        assertThatThrownBy(() -> connection.send("POST", "/refused", "text/plain", "ä"))
                .hasMessageContainingAll("409", "it exists");
        assertThat(connection.get("/counted")).isEqualTo(100_000);
        assertThat(connection.get("/chunked")).isEqualTo(300_000);
    }

    @Test
    void countsTheLinesOfAWatchAndNotItsChunks() {
        var lines = new AtomicInteger();
        assertThatThrownBy(() -> connection.watch("/chunked", () -> lines.incrementAndGet() > 0))
                .hasMessageContaining("has ended the watch");
        assertThat(lines).hasValue(3);
    }
}
