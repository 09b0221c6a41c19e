package dev.kaptan.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;

class EngineHttpClientTest {

    @TempDir Path directory;

    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stopWatchdog() {
        watchdog.shutdownNow();
    }

    @Test
    void readsAChunkedResponse() throws IOException {
        try (var engine =
                respondingWith(
                        "Transfer-Encoding: chunked\r\n\r\n3;x=y\r\nabc\r\n2\r\nde\r\n0\r\n\r\n")) {
            assertThat(engine).isNotNull();
            assertThat(http().call("GET", "/x", null).text()).isEqualTo("abcde");
        }
    }

    @Test
    void readsAResponseWithContentLength() throws IOException {
        try (var engine = respondingWith("content-length: 3\r\n\r\nabcdef")) {
            assertThat(engine).isNotNull();
            assertThat(http().call("GET", "/x", null).text()).isEqualTo("abc");
        }
    }

    @Test
    void sendsMethodPathAndBody() throws IOException {
        var received = new AtomicReference<String>();
        try (var engine =
                new StubEngine(
                        socket(),
                        (in, out) -> {
                            received.set(StubEngine.head(in) + new String(in.readNBytes(2), UTF_8));
                            out.write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(UTF_8));
                        })) {
            assertThat(engine).isNotNull();
            assertThat(http().call("POST", "/x?y=z", "{}".getBytes(UTF_8)).getStatusCode())
                    .isEqualTo(204);
        }
        assertThat(received.get())
                .startsWith("POST /x?y=z HTTP/1.1\n")
                .contains("Content-Length: 2\n")
                .endsWith("{}");
    }

    @Test
    void isUnavailableWithoutAListener() {
        assertUnavailable("the container engine at unix://" + socket() + " is not responding: ");
        assertUnavailable("; start Docker, or run kaptan up as root");
    }

    /** Root may connect to any socket, so another process connects as an unprivileged user. */
    @Test
    void explainsHowToGetPermissionForTheSocket() throws Exception {
        try (var engine = respondingWith("Content-Length: 0\r\n\r\n")) {
            assertThat(engine).isNotNull();
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.setPosixFilePermissions(socket(), PosixFilePermissions.fromString("rw-rw----"));
            assertThat(UnprivilegedClient.connect(directory, socket()))
                    .isEqualTo(
                            "the container engine at unix://"
                                    + socket()
                                    + " is not responding: Permission denied; add your user to the"
                                    + " group docker (sudo usermod -aG docker NAME), then log in"
                                    + " again");
        }
    }

    @Test
    void isUnavailableIfAResponseIsTruncated() throws IOException {
        try (var engine = respondingWith("Content-Length: 30\r\n\r\nabc")) {
            assertThat(engine).isNotNull();
            assertUnavailable("27 bytes early");
        }
    }

    @Test
    void isUnavailableIfTheResponseIsNotHttp() throws IOException {
        try (var engine =
                new StubEngine(
                        socket(),
                        (in, out) -> {
                            StubEngine.head(in);
                            out.write("SSH-2.0\n".getBytes(UTF_8));
                        })) {
            assertThat(engine).isNotNull();
            assertUnavailable("not an HTTP response: 'SSH-2.0");
        }
    }

    @Test
    void isUnavailableIfTheResponseTimesOut() throws IOException {
        try (var engine = new StubEngine(socket(), (in, out) -> in.readAllBytes())) {
            assertThat(engine).isNotNull();
            assertUnavailable(http(Duration.ofMillis(300)), "no response within PT0.3S");
        }
    }

    @Test
    void halfClosesAnUpgradedConnection() throws IOException {
        try (var engine =
                        new StubEngine(
                                socket(),
                                (in, out) -> {
                                    StubEngine.head(in);
                                    in.readNBytes(2);
                                    out.write(
                                            "HTTP/1.1 101 UPGRADED\r\nUpgrade: tcp\r\n\r\n"
                                                    .getBytes(UTF_8));
                                    byte[] received = in.readAllBytes();
                                    out.write(received);
                                });
                EngineStream stream = http().upgrade("/exec/1/start", "{}".getBytes(UTF_8))) {
            assertThat(engine).isNotNull();
            stream.out().write("typed".getBytes(UTF_8));
            stream.out().close();
            assertThat(stream.in().readAllBytes()).asString(UTF_8).isEqualTo("typed");
        }
    }

    @Test
    void reportsWhyAStreamWasRejected() throws IOException {
        try (var engine =
                new StubEngine(
                        socket(),
                        (in, out) -> {
                            StubEngine.head(in);
                            out.write(
                                    "HTTP/1.1 409 Conflict\r\n\r\n{\"message\":\"not running\"}"
                                            .getBytes(UTF_8));
                        })) {
            assertThat(engine).isNotNull();
            assertThatThrownBy(() -> http().stream("GET", "/x"))
                    .isInstanceOfSatisfying(
                            EngineHttpException.class,
                            rejection -> {
                                assertThat(rejection.status()).isEqualTo(409);
                                assertThat(DockerErrorMessages.message(rejection))
                                        .isEqualTo("not running");
                            });
        }
    }

    @Test
    void wakesTheReaderOfAStreamThatIsClosed() throws Exception {
        try (var engine =
                        new StubEngine(
                                socket(),
                                (in, out) -> {
                                    StubEngine.head(in);
                                    out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
                                    in.readAllBytes();
                                });
                EngineStream stream = http().stream("GET", "/events")) {
            assertThat(engine).isNotNull();
            var reader =
                    Thread.startVirtualThread(() ->
                            assertThatThrownBy(() -> stream.in().read())
                                    .isInstanceOf(IOException.class));
            Thread.sleep(50);
            stream.close();
            assertThat(reader.join(Duration.ofSeconds(30))).isTrue();
        }
    }

    private StubEngine respondingWith(String headersAndBody) throws IOException {
        return new StubEngine(
                socket(),
                (in, out) -> {
                    StubEngine.head(in);
                    out.write(("HTTP/1.1 200 OK\r\n" + headersAndBody).getBytes(UTF_8));
                });
    }

    private void assertUnavailable(String message) {
        assertUnavailable(http(), message);
    }

    private static void assertUnavailable(EngineHttpClient http, String message) {
        assertThatThrownBy(() -> http.call("GET", "/info", null))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.ENGINE_UNAVAILABLE))
                .hasMessageContaining(message);
    }

    private Path socket() {
        return directory.resolve("engine.sock");
    }

    /** Uses a timeout that is long enough for a busy host. */
    private EngineHttpClient http() {
        return http(Duration.ofSeconds(30));
    }

    private EngineHttpClient http(Duration timeout) {
        var address = new EngineAddress("unix://" + socket());
        return new EngineHttpClient(address, timeout, 4, watchdog);
    }
}
