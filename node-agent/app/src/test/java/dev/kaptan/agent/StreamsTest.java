package dev.kaptan.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.SpdyTestClient;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;

/** Tests the whole agent with SPDY/3.1 and WebSocket clients. */
@ResourceLock(AgentUnderTest.NODE)
class StreamsTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String EXEC = "/exec/default/box/app?command=";
    private static final String OFFERED =
            "v5.channel.k8s.io, v4.channel.k8s.io, v3.channel.k8s.io, v2.channel.k8s.io,"
                    + " channel.k8s.io";

    @TempDir static Path directory;
    private static TestApiServer api;
    private static TestPki pki;
    private static AgentUnderTest agent;

    /** Commands echo their input, write to stderr, and exit with their name as the exit code. */
    private static final class EchoScript implements ContainerScript {
        @Override
        public SimulatedBehavior behavior(ContainerSpec spec) {
            return SimulatedBehavior.runsForever();
        }

        @Override
        public ExecResult exec(Container container, List<String> command, byte[] stdin) {
            int code = Integer.parseInt(command.getFirst());
            return new ExecResult(code, stdin, "complaint".getBytes(UTF_8));
        }
    }

    @BeforeAll
    static void start() throws Exception {
        api = new TestApiServer();
        pki = new TestPki(directory);
        var runtime = new InMemoryContainerRuntime(Clock.systemUTC(), new EchoScript());
        runtime.withImage("busybox:1.36");
        agent = AgentUnderTest.start(api, directory.resolve("data"), pki, runtime);
        AgentUnderTest.assignPodCidr(api);
        api.create(TestPods.bound("box", "busybox:1.36"));
        Polling.await(SOON).until(StreamsTest::runs);
    }

    private static boolean runs() {
        var pod = api.pod("box");
        return "Running".equals(pod.getStatus().getPhase());
    }

    @AfterAll
    static void stop() {
        agent.close();
        api.close();
    }

    private static SpdyTestClient post(String path, String protocols) throws Exception {
        return SpdyTestClient.post(
                pki.client("kube-apiserver-kubelet-client"), agent.url(path), protocols);
    }

    @Test
    void carriesACommandsStreamsAndItsExitCode() throws Exception {
        try (var client = post(EXEC + "3&input=1&output=1&error=1", OFFERED)) {
            assertThat(client.head())
                    .startsWith("HTTP/1.1 101")
                    .containsIgnoringCase("\r\nUpgrade: SPDY/3.1\r\n")
                    .containsIgnoringCase("\r\nX-Stream-Protocol-Version: v4.channel.k8s.io\r\n");
            int error = client.open("error");
            int stdin = client.open("stdin");
            int stdout = client.open("stdout");
            int stderr = client.open("stderr");
            var input = "0123456789".repeat(30_000);
            client.write(stdin, input);
            client.end(stdin);
            assertThat(client.readAll(stdout)).isEqualTo(input);
            assertThat(client.readAll(stderr)).isEqualTo("complaint");
            assertThat(client.readAll(error))
                    .contains("\"reason\":\"NonZeroExitCode\"")
                    .contains("\"message\":\"3\"");
        }
    }

    @Test
    void sendsOnlyTheErrorMessageToClientsOfOlderProtocols() throws Exception {
        for (var protocol : List.of("v3.channel.k8s.io", "v2.channel.k8s.io", "channel.k8s.io")) {
            try (var client = post(EXEC + "3&output=1", protocol)) {
                int error = client.open("error");
                int stdout = client.open("stdout");
                assertThat(client.readAll(stdout)).isEmpty();
                assertThat(client.readAll(error))
                        .isEqualTo("command terminated with non-zero exit code: exit status 3");
            }
        }
    }

    @Test
    void acceptsTheLongestArgumentThatLinuxDoes() throws Exception {
        try (var client = post(EXEC + "0&output=1&command=" + "a".repeat(128 * 1024), OFFERED)) {
            assertThat(client.head()).startsWith("HTTP/1.1 101");
        }
    }

    @Test
    void waitsForTheTerminalsSizeWhereTheProtocolHasOne() throws Exception {
        try (var old = post(EXEC + "0&output=1&tty=1", "v2.channel.k8s.io")) {
            old.open("error");
            assertThat(old.readAll(old.open("stdout"))).isEmpty();
        }
        try (var client = post(EXEC + "0&output=1&tty=1", OFFERED)) {
            int error = client.open("error");
            int stdout = client.open("stdout");
            int other = client.open("other");
            assertThat(client.readAll(other)).isEqualTo("reset");
            int resize = client.open("resize");
            client.write(resize, "{\"Width\":80,\"Height\":24}\n");
            client.write(resize, "no size");
            assertThat(client.readAll(stdout)).isEmpty();
            assertThat(client.readAll(error)).contains("\"status\":\"Success\"");
        }
    }

    @Test
    void reportsWhyACommandCannotRun() throws Exception {
        try (var client = post("/exec/default/box/other?command=0&output=1", OFFERED)) {
            int error = client.open("error");
            int stdout = client.open("stdout");
            assertThat(client.readAll(stdout)).isEmpty();
            assertThat(client.readAll(error))
                    .contains("\"status\":\"Failure\"")
                    .contains("container not found");
        }
    }

    @Test
    void forwardsPortsUntilTheClientDisconnects() throws Exception {
        try (var client = post("/portForward/default/box", "portforward.k8s.io")) {
            assertThat(client.head())
                    .startsWith("HTTP/1.1 101")
                    .containsIgnoringCase("\r\nX-Stream-Protocol-Version: portforward.k8s.io\r\n");
            for (var request : List.of("0", "1")) {
                int error = client.open("error", "port", "80", "requestid", request);
                int data = client.open("data", "port", "80", "requestid", request);
                assertThat(client.readAll(error)).isEqualTo("the in-memory runtime has no network");
                assertThat(client.readAll(data)).isEmpty();
            }
        }
    }

    private static String rejection(String path, String protocols) throws Exception {
        try (var client = post(path, protocols)) {
            return client.head();
        }
    }

    @Test
    void rejectsWithAReasonBeforeUpgradingTheConnection() throws Exception {
        assertThat(rejection(EXEC + "0&output=1", "")).startsWith("HTTP/1.1 400");
        assertThat(rejection(EXEC + "0", OFFERED)).startsWith("HTTP/1.1 400");
        assertThat(rejection(EXEC + "0&output=1", "v9.channel.k8s.io"))
                .startsWith("HTTP/1.1 403")
                .containsIgnoringCase("X-Accepted-Stream-Protocol-Versions: v4.channel.k8s.io");
        assertThat(rejection("/portForward/default/nobody", "portforward.k8s.io"))
                .startsWith("HTTP/1.1 404");
    }

    @Test
    void closesTheConnectionOfAClientWithAnotherProtocol() throws Exception {
        try (var client = post(EXEC + "0&output=1", OFFERED)) {
            client.open("error");
            client.writeRaw("\u0080\11\0\1\0\0\0\0"); // version 9
            assertThat(client.isDisconnected()).isTrue();
        }
    }

    private static int get(SSLContext tls, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(agent.url(path))).build();
        try (var client = HttpClient.newBuilder().sslContext(tls).build()) {
            return client.send(request, BodyHandlers.discarding()).statusCode();
        }
    }

    @Test
    void rejectsAnAllowedNameFromAnotherCa(@TempDir Path other) throws Exception {
        var forged = pki.client("kube-apiserver-kubelet-client", new TestPki(other));
        assertThatIOException().isThrownBy(() -> get(forged, "/containerLogs/default/box/app"));
    }

    @Test
    void rejectsMalformedRequests() throws Exception {
        var tls = pki.client("kube-apiserver-kubelet-client");
        assertThat(get(tls, "/containerLogs/default/box/app?tailLines=1")).isEqualTo(200);
        assertThat(get(tls, "/containerLogs/default/box/app?tailLines=x")).isEqualTo(400);
        assertThat(get(tls, EXEC + "0&output=1")).as("without an upgrade").isEqualTo(400);
        assertThat(get(tls, "/exec/default/box")).isEqualTo(404);
    }

    /** Collects a WebSocket's binary messages by channel, until the server closes it. */
    private static final class Channels implements WebSocket.Listener {
        final Map<Integer, String> text = new ConcurrentHashMap<>();
        final CompletableFuture<Integer> closed = new CompletableFuture<>();
        private int channel = -1;

        @Override
        public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            if (channel < 0) {
                channel = data.get();
            }
            text.merge(channel, UTF_8.decode(data).toString(), String::concat);
            channel = last ? -1 : channel;
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code);
            return null;
        }
    }

    private static WebSocket connect(String path, Channels channels) throws Exception {
        return HttpClient.newBuilder()
                .sslContext(pki.client("kube-apiserver-kubelet-client"))
                .build()
                .newWebSocketBuilder()
                .subprotocols("v9.channel.k8s.io", "v5.channel.k8s.io", "v4.channel.k8s.io")
                .buildAsync(URI.create(agent.url(path).replace("https:", "wss:")), channels)
                .get(1, TimeUnit.MINUTES);
    }

    @Test
    void carriesACommandsStreamsOverWebSocket() throws Exception {
        var channels = new Channels();
        var socket = connect(EXEC + "%33&input=1&output=1&error=1", channels);
        var input = "0123456789".repeat(30_000);
        socket.sendBinary(UTF_8.encode("\0" + input), true).join();
        socket.sendBinary(ByteBuffer.wrap(new byte[] {(byte) 255, 0}), true).join();

        assertThat(socket.getSubprotocol()).isEqualTo("v5.channel.k8s.io");
        assertThat(channels.closed.get(1, TimeUnit.MINUTES)).isEqualTo(WebSocket.NORMAL_CLOSURE);
        assertThat(channels.text).containsEntry(1, input).containsEntry(2, "complaint");
        assertThat(channels.text.get(3)).contains("\"message\":\"3\"");
    }

    @Test
    void reportsErrorsOverWebSocket() throws Exception {
        var channels = new Channels();
        connect("/exec/default/box/other?command=0&output=1", channels);
        assertThat(channels.closed.get(1, TimeUnit.MINUTES)).isEqualTo(WebSocket.NORMAL_CLOSURE);
        assertThat(channels.text.get(3)).contains("container not found");

        var forwarded = new Channels();
        connect("/portForward/default/box?port=80", forwarded);
        Polling.await(SOON)
                .until(() -> forwarded.text.getOrDefault(1, "").contains("has no network"));

        assertThatThrownBy(() -> connect("/portForward/default/nobody?port=80", new Channels()))
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        refused -> assertThat(refused.getResponse().statusCode()).isEqualTo(404));
    }
}
