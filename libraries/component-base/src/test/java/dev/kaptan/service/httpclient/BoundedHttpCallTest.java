package dev.kaptan.service.httpclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

class BoundedHttpCallTest {

    private static final int CHUNK = 1000;

    private HttpServer server;

    /** Starts a server that sends a chunked response of as many kilobytes as the path specifies. */
    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    try (var body = exchange.getResponseBody()) {
                        int chunks =
                                Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
                        for (int sent = 0; sent < chunks; sent++) {
                            body.write(new byte[CHUNK]);
                            body.flush();
                        }
                    }
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private HttpResponse<byte[]> get(String path) throws IOException, InterruptedException {
        var uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        try (var client = HttpClient.newHttpClient()) {
            return BoundedHttpCall.send(
                    client, HttpRequest.newBuilder(uri).build(), 3 * CHUNK, Duration.ofMinutes(1));
        }
    }

    @Test
    void acceptsABodyAtTheLimit() throws Exception {
        assertThat(get("/0").body()).isEmpty();
        assertThat(get("/3").body()).hasSize(3 * CHUNK);
    }

    /** The server would send two gigabytes. */
    @Test
    void stopsReadingABodyOverTheLimit() {
        assertThatThrownBy(() -> get("/2000000"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the body exceeds 3000 bytes");
    }
}
