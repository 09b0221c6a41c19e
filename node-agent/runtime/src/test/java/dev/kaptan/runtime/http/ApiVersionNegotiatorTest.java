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
    private volatile int least = 24;
    private volatile int most = 41;

    @BeforeEach
    void start() throws IOException {
        var socket = directory.resolve("s");
        engine = new StubEngine(socket, this::answer);
        var address = new EngineAddress("unix://" + socket);
        http = new EngineHttpClient(address, Duration.ofSeconds(30), 4, watchdog, 51);
    }

    @AfterEach
    void stop() throws IOException {
        engine.close();
        watchdog.shutdownNow();
    }

    /** As engines do: each has a first and a last version, and says so where it refuses one. */
    private void answer(InputStream in, OutputStream out) throws IOException {
        var path = StubEngine.head(in).split(" ")[1];
        if (path.equals("/version")) {
            var words = "{\"ApiVersion\":\"1.%d\",\"MinAPIVersion\":\"1.%d\"}";
            write(out, "200 OK", words.formatted(most, least));
            return;
        }
        int asked = Integer.parseInt(path.replaceFirst("^/v1\\.(\\d+)/.*", "$1"));
        if (asked < least || asked > most) {
            write(out, "400 Bad Request", "{\"message\":\"Maximum supported API version is 1.4\"}");
        } else {
            write(out, "200 OK", path);
        }
    }

    private static void write(OutputStream out, String status, String body) throws IOException {
        out.write("HTTP/1.1 %s\r\n\r\n%s".formatted(status, body).getBytes(UTF_8));
    }

    private String ask() {
        return http.call("GET", "/x", null).text();
    }

    @Test
    void isTheNewestThatBothKnow() {
        assertThat(ask()).isEqualTo("/v1.41/x");
    }

    @Test
    void isNoneThatWasNeverTriedWhereTheEngineHasAnOlderOne() {
        most = 60;
        assertThat(ask()).isEqualTo("/v1.51/x");
    }

    @Test
    void isTheEnginesOldestWhereAllOthersAreRefused() {
        most = 70;
        least = 60;
        assertThat(ask()).isEqualTo("/v1.60/x");
    }

    @Test
    void isAskedForAgainWhenTheEngineWasReplaced() {
        most = 51;
        assertThat(ask()).isEqualTo("/v1.51/x");
        most = 41;
        assertThat(ask()).contains("Maximum supported");
        assertThat(ask()).isEqualTo("/v1.41/x");
    }
}
