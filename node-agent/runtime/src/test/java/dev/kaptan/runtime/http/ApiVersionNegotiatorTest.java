package dev.kaptan.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

class ApiVersionNegotiatorTest {

    @TempDir Path directory;

    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();
    private StubEngine engine;
    private EngineHttpClient http;
    private volatile int minVersion = 24;
    private volatile int maxVersion = 41;

    @BeforeEach
    void start() throws IOException {
        var socket = directory.resolve("s");
        engine = new StubEngine(socket, this::respond);
        var address = new EngineAddress("unix://" + socket);
        http = new EngineHttpClient(address, Duration.ofSeconds(30), 4, watchdog, 51);
    }

    @AfterEach
    void stop() throws IOException {
        engine.close();
        watchdog.shutdownNow();
    }

    /**
     * Like a real engine, it has a minimum and a maximum version and reports them when it rejects
     * one.
     */
    private void respond(InputStream in, OutputStream out) throws IOException {
        var path = StubEngine.head(in).split(" ")[1];
        if (path.equals("/version")) {
            var words = "{\"ApiVersion\":\"1.%d\",\"MinAPIVersion\":\"1.%d\"}";
            write(out, "200 OK", words.formatted(maxVersion, minVersion));
            return;
        }
        int requested = Integer.parseInt(path.replaceFirst("^/v1\\.(\\d+)/.*", "$1"));
        if (requested < minVersion || requested > maxVersion) {
            write(out, "400 Bad Request", "{\"message\":\"Maximum supported API version is 1.4\"}");
        } else {
            write(out, "200 OK", path);
        }
    }

    private static void write(OutputStream out, String status, String body) throws IOException {
        out.write("HTTP/1.1 %s\r\n\r\n%s".formatted(status, body).getBytes(UTF_8));
    }

    private String call() {
        return http.call("GET", "/x", null).text();
    }

    @Test
    void usesTheNewestVersionThatBothSupport() {
        assertThat(call()).isEqualTo("/v1.41/x");
    }

    @Test
    void neverUsesAnUntestedVersionIfTheEngineSupportsAnOlderOne() {
        maxVersion = 60;
        assertThat(call()).isEqualTo("/v1.51/x");
    }

    @Test
    void usesTheEnginesOldestVersionIfAllOthersAreRejected() {
        maxVersion = 70;
        minVersion = 60;
        assertThat(call()).isEqualTo("/v1.60/x");
    }

    @Test
    void renegotiatesWhenTheEngineWasReplaced() {
        maxVersion = 51;
        assertThat(call()).isEqualTo("/v1.51/x");
        maxVersion = 41;
        assertThat(call()).contains("Maximum supported");
        assertThat(call()).isEqualTo("/v1.41/x");
    }
}
