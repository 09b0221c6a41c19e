package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/**
 * Tests request timeouts on a separate gateway, because other tests could exceed its short timeout
 * on a busy host.
 */
class RequestTimeoutTest {

    @TempDir Path folder;
    private final ScriptedEngine engine = new ScriptedEngine();

    @Test
    void timesOutASlowRequest() throws Exception {
        var interrupted = new CountDownLatch(1);
        engine.on("/version", request -> late(interrupted));
        var limit = "--kaptan.gateway.limits.request-timeout=1s";
        try (var gateway = TestGateway.start(folder, config -> engine, limit)) {
            var response = gateway.get(gateway.admin(), "/version");
            assertThat(response.statusCode()).isEqualTo(504);
            assertThat(message(response))
                    .isEqualTo("Timeout: request did not complete within the allotted timeout");
            assertThat(interrupted.getCount()).isZero();
        }
    }

    private static ApiResponse late(CountDownLatch interrupted) {
        try {
            Thread.sleep(Duration.ofMinutes(5));
            return ScriptedEngine.text("late");
        } catch (InterruptedException e) {
            interrupted.countDown();
            throw new IllegalStateException(e);
        }
    }

    private static String message(HttpResponse<String> response) {
        return Json.text(Json.parse(response.body()), "message");
    }

    @Test
    void honorsTheClientsShorterTimeout() throws Exception {
        var interrupted = new CountDownLatch(1);
        engine.on("/version", request -> late(interrupted));
        engine.on("/healthz", request -> ScriptedEngine.text("ok"));
        engine.on("/api/v1/pods", request -> ScriptedEngine.text("a watch"));
        try (var gateway = TestGateway.start(folder, config -> engine)) {
            var admin = gateway.admin();
            assertThat(gateway.get(admin, "/version?timeout=300ms").statusCode()).isEqualTo(504);
            assertThat(interrupted.getCount()).isZero();
            for (String fine : List.of("", "0s", "-1s", "1h", "1m0.5s")) {
                assertThat(gateway.get(admin, "/healthz?timeout=" + fine).body()).isEqualTo("ok");
            }
            assertThat(gateway.get(admin, "/api/v1/pods?watch=true&timeout=x").body())
                    .as("watches have timeoutSeconds instead")
                    .isEqualTo("a watch");
            var reasons =
                    Map.of(
                            "foo", "invalid duration \"foo\"",
                            "32", "missing unit in duration \"32\"",
                            "3x", "unknown unit \"x\" in duration \"3x\"");
            for (var bad : reasons.entrySet()) {
                var response = gateway.get(admin, "/healthz?timeout=" + bad.getKey());
                assertThat(response.statusCode()).isEqualTo(400);
                assertThat(message(response))
                        .isEqualTo(
                                "invalid timeout specified in the request URL - time: "
                                        + bad.getValue());
            }
        }
    }

    @Test
    void timesOutARequestWhoseBodyStalls() throws Exception {
        engine.on(
                "/version",
                request -> ScriptedEngine.text(new String(request.body().read(), US_ASCII)));
        var limit = "--kaptan.gateway.limits.request-timeout=1s";
        try (var gateway = TestGateway.start(folder, config -> engine, limit)) {
            var tls = gateway.tls(gateway.pki.client("CN=admin,O=system:masters"));
            int port = gateway.uri("/").getPort();
            try (var socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream()
                        .write(
                                "POST /version HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nhalf"
                                        .getBytes(US_ASCII));
                assertThat(new String(socket.getInputStream().readNBytes(12), US_ASCII))
                        .isEqualTo("HTTP/1.1 504");
            }
        }
    }
}
