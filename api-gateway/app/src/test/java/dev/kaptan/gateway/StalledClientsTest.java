package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient.Version;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Tests clients that send a request and then stall or disconnect. */
@Tag("integration")
class StalledClientsTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";

    /** More than any default thread count of Jetty or Spring Boot. */
    private static final int MANY = 260;

    @TempDir static Path folder;
    private static final ScriptedEngine engine = new ScriptedEngine();
    private static TestGateway gateway;
    private static SSLContext admin;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    @BeforeAll
    static void start() throws IOException {
        gateway = TestGateway.start(folder, config -> engine);
        admin = gateway.tls(gateway.pki.client("CN=admin,O=system:masters"));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @BeforeEach
    void serveEvents() {
        engine.on(PODS, request -> request.method().equals("POST") ? created(request) : watch());
        engine.on("/version", request -> ScriptedEngine.text("v1"));
    }

    private static ApiResponse created(ApiRequest request) {
        return ScriptedEngine.document("text/plain", request.body().read());
    }

    private ApiResponse watch() {
        return new ApiResponse.Watch(
                "application/json",
                sink -> {
                    started.countDown();
                    try {
                        sink.flush();
                        while (true) {
                            sink.frame(events.take().getBytes(US_ASCII));
                            sink.flush();
                        }
                    } finally {
                        ended.countDown();
                    }
                });
    }

    /** Sends its request as soon as the handshake allows. */
    private static SSLSocket send(String request) throws IOException {
        var socket = (SSLSocket) admin.getSocketFactory().createSocket("127.0.0.1", gateway.port());
        var parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"http/1.1"});
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }

    private static SSLSocket watchOverHttp1() throws IOException {
        return send("GET " + PODS + "?watch=true HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }

    private static SSLSocket unfinishedBody() throws IOException {
        return send("POST " + PODS + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{");
    }

    private static void awaitResponse(InputStream in) throws IOException {
        assertThat(in.read()).isEqualTo('H');
    }

    @Test
    void manyStalledClientsDoNotBlockOthers() throws Exception {
        var silent = new ArrayList<SSLSocket>();
        try {
            for (int i = 0; i < MANY / 2; i++) {
                silent.add(unfinishedBody());
                silent.add(watchOverHttp1());
                awaitResponse(silent.getLast().getInputStream());
            }
            assertThat(gateway.get(gateway.admin(), "/version").body()).isEqualTo("v1");
        } finally {
            for (var socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void aBodyThatFollowsItsResponseIsDiscarded() throws Exception {
        try (var socket =
                send("POST /version HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n")) {
            awaitResponse(socket.getInputStream());
            var next = "GET /missing HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(("2\r\n{}\r\n0\r\n\r\n" + next).getBytes(US_ASCII));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(US_ASCII)
                    .containsSubsequence("200 OK", "404 Not Found");
        }
    }

    @Test
    void aBodyThatNeverFollowsItsResponseClosesTheConnection() throws Exception {
        try (var socket = send("POST /version HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n")) {
            assertThat(socket.getInputStream().readAllBytes()).asString(US_ASCII).contains("v1");
        }
    }

    /** The combinations of watch protocol and way of disconnecting. */
    enum DisconnectMode {
        CLOSES_HTTP_1 {
            @Override
            AutoCloseable watch() throws IOException {
                var socket = watchOverHttp1();
                awaitResponse(socket.getInputStream());
                return socket;
            }
        },
        BREAKS_HTTP_1 {
            @Override
            AutoCloseable watch() throws IOException {
                var socket = watchOverHttp1();
                awaitResponse(socket.getInputStream());
                socket.setSoLinger(true, 0);
                return socket;
            }
        },
        RESETS_HTTP_2 {
            @Override
            AutoCloseable watch() throws IOException, InterruptedException {
                var request = gateway.request(PODS + "?watch=true").version(Version.HTTP_2);
                return gateway.admin().send(request.build(), BodyHandlers.ofInputStream()).body();
            }
        },
        BREAKS_WEB_SOCKET {
            @Override
            AutoCloseable watch() {
                var address = "wss://127.0.0.1:" + gateway.port() + PODS + "?watch=true";
                var socket =
                        gateway.admin()
                                .newWebSocketBuilder()
                                .buildAsync(URI.create(address), new WebSocket.Listener() {})
                                .join();
                return socket::abort;
            }
        };

        /** Starts a watch. Closing the result disconnects the client. */
        abstract AutoCloseable watch() throws IOException, InterruptedException;
    }

    @ParameterizedTest
    @EnumSource
    void anIdleWatchEndsWhenItsClientDisconnects(DisconnectMode disconnectMode) throws Exception {
        try (var watch = disconnectMode.watch()) {
            // If the client disconnects earlier, the watch never starts and therefore never ends.
            assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(ended.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void anIdleWatchOutlivesTheIdleTimeout(DisconnectMode disconnectMode) throws Exception {
        gateway.setIdleTimeout(Duration.ofSeconds(1));
        try (var watch = disconnectMode.watch()) {
            assertThat(ended.await(3, TimeUnit.SECONDS)).isFalse();
        } finally {
            gateway.setIdleTimeout(Duration.ofMinutes(3));
        }
    }

    @Test
    void aConnectionIsReusableAfterItsWatchEnds() throws Exception {
        engine.on(
                PODS,
                request ->
                        new ApiResponse.Watch(
                                "application/json",
                                sink -> {
                                    sink.flush();
                                    sink.frame(new byte[0]);
                                }));
        try (var socket = watchOverHttp1()) {
            var in = socket.getInputStream();
            readUntil(in, "0\r\n\r\n");
            socket.getOutputStream()
                    .write("GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
            readUntil(in, "v1");
        }
    }

    private static void readUntil(InputStream in, String end) throws IOException {
        var text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = in.read();
            assertThat(next).as("after %s", text).isNotNegative();
            text.append((char) next);
        }
    }
}
