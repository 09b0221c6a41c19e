package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.RuntimeFeature;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Tests that a result does not outlive its cause, against an engine that rejects chosen starts. */
class HostFeatureDetectorTest {
    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();
    private volatile String rejectedPart = "nothing";
    private volatile String created = "";
    private HttpServer server;
    private HostFeatureDetector features;

    @BeforeEach
    void startEngine() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        var settings =
                DockerSettings.of(
                        "node",
                        "tcp://127.0.0.1:" + server.getAddress().getPort(),
                        "unused",
                        "10.244.0.0/16");
        features =
                new HostFeatureDetector(
                        new FeatureProbeRunner(DockerEngineClient.at(settings, watchdog), "node"));
    }

    @AfterEach
    void stopEngine() {
        server.stop(0);
        watchdog.shutdownNow();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            if (path.endsWith("/create")) {
                created =
                        new String(
                                exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            }
            boolean rejected = path.endsWith("/start") && created.contains(rejectedPart);
            var body =
                    path.endsWith("/containers/json")
                            ? "[]"
                            : "{\"Id\": \"c\", \"message\": \"no\"}";
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(rejected ? 500 : 200, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void concludesNothingWhileNoContainerStarts() {
        rejectedPart = "";
        assertThatThrownBy(() -> features.oomScore(-998))
                .isInstanceOf(ContainerRuntimeException.class);

        rejectedPart = "nothing";
        assertThat(features.oomScore(-998)).isEqualTo(-998);
    }

    @Test
    void testsTheOomScoreAgainAfterASandboxHasFailed() {
        assertThat(features.oomScore(-998)).isEqualTo(-998);

        rejectedPart = "-998";
        features.onSandboxFailure();

        assertThat(features.oomScore(-998)).isZero();
    }

    @Test
    void allowsPrivilegedContainersOnceTheEngineDoes() {
        rejectedPart = "\"Privileged\":true";
        assertThatThrownBy(features::requirePrivileged)
                .hasMessageStartingWith("this host does not allow");

        rejectedPart = "nothing";
        features.requirePrivileged();

        assertThat(features.has(RuntimeFeature.PRIVILEGED)).isTrue();
    }
}
