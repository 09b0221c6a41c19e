package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Tests that other local users and web pages cannot use the ports of a test cluster. */
@KaptanTest
class LoopbackPortTest {

    private static final String SECRETS = "/api/v1/secrets";

    private static List<URI> urls(Kaptan cluster) {
        return List.of(
                URI.create(cluster.url()),
                URI.create(cluster.connect("operator").url()),
                URI.create(System.getProperty("kubernetes.master")));
    }

    @Test
    void aRequestWithoutTheSecretIsRejected(Kaptan cluster) throws IOException {
        for (var url : urls(cluster)) {
            var secret = url.getPath().split("/", -1)[1];
            var rest = url.getPath().substring(1 + secret.length()) + SECRETS;

            assertThat(secret).matches("[0-9a-f]{32}");
            assertThat(status(url, "/" + secret + rest, "")).isEqualTo(200);
            for (var guess : List.of("", "/" + "0".repeat(32), "/" + secret + "0")) {
                assertThat(status(url, guess + rest, "")).isEqualTo(401);
            }
        }
    }

    @Test
    void aRequestFromAnotherOriginIsRejected(Kaptan cluster) throws IOException {
        for (var url : urls(cluster)) {
            var path = url.getPath() + SECRETS;

            assertThat(status(url, path, "http://" + url.getAuthority())).isEqualTo(200);
            for (var origin : List.of("https://example.com", "null", "http://127.0.0.1:1")) {
                assertThat(status(url, path, origin)).isEqualTo(400);
            }
        }
    }

    private static int status(URI url, String path, String origin) throws IOException {
        var request =
                "GET %s HTTP/1.1\r\nHost: %s\r\n%s\r\n"
                        .formatted(
                                path,
                                url.getAuthority(),
                                origin.isEmpty() ? "" : "Origin: " + origin + "\r\n");
        try (var socket = new Socket(url.getHost(), url.getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            var line = new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
            return Integer.parseInt(line.substring(9));
        }
    }
}
