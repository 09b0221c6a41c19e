package dev.kaptan.client.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;

@Timeout(60)
class ReadTimeoutInputStreamTest {

    @Test
    void aReadOfASilentResponseFails() throws Exception {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().flush();
                });
        server.start();
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        try (var client =
                KubernetesClientFactory.open(
                        new Credentials.Explicit(url, null, null, null, null), "test")) {
            var http = client.getHttpClient();
            var request = http.newHttpRequestBuilder().uri(url).forStreaming().build();
            var silent = http.sendAsync(request, InputStream.class).get().body();

            var body = new ReadTimeoutInputStream(silent, Duration.ofMillis(50));
            assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(body::read);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void dataAndTheEndPassThrough() throws Exception {
        var body =
                new ReadTimeoutInputStream(
                        new ByteArrayInputStream(new byte[] {-1, 2}), Duration.ofMinutes(1));
        assertThat(body.read()).isEqualTo(255);
        assertThat(body.readAllBytes()).containsExactly(2);
    }
}
