package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.testing.Polling;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;

/** Sends TLS, TCP and UDP through the proxy to Pods that return what they received. */
@Timeout(120)
class StreamRelayTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final ServiceBackend BACKEND =
            new ServiceBackend(new ObjectKey("n", "a"), null, 443);

    private static final int BUDGET = 400;

    private final AtomicInteger podConnections = new AtomicInteger();
    private ServerSocket pod;
    private HttpProxyServer server;
    private int port;
    private volatile int udpPod;
    private volatile boolean udpRouted = true;

    @BeforeEach
    void start() throws IOException {
        pod = new ServerSocket(0, 50, LOOPBACK);
        Thread.ofVirtual().start(this::echoAfterTheEnd);
        // The first endpoint refuses connections.
        var endpoints =
                List.of(
                        new BackendEndpoint("127.0.0.1", 1),
                        new BackendEndpoint("127.0.0.1", pod.getLocalPort()));
        server =
                new HttpProxyServer(
                        (backend, tried) ->
                                backend.udp()
                                        ? new BackendEndpoint("127.0.0.1", udpPod)
                                        : endpoints.get(tried.size()),
                        (_, _, _) -> true,
                        Duration.ofMinutes(1),
                        ExternalNameResolver.SYSTEM,
                        new ChannelBudget(BUDGET));
        port = server.openPassthrough((name, _) -> name.equals("a.example") ? BACKEND : null);
    }

    private void echoAfterTheEnd() {
        while (!pod.isClosed()) {
            try (var connection = pod.accept()) {
                podConnections.incrementAndGet();
                connection.getOutputStream().write(connection.getInputStream().readAllBytes());
            } catch (IOException _) {
                // The test has ended.
            }
        }
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        pod.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 16_000})
    void relaysEveryByteAndEachSidesEndHoweverTheHelloIsSplit(int recordSize) throws Exception {
        var sent = new ByteArrayOutputStream();
        sent.write(records(hello("A.Example"), recordSize));
        var data = new byte[1 << 20];
        new SplittableRandom(1).nextBytes(data);
        sent.write(data);
        assertThat(exchange(sent.toByteArray())).isEqualTo(sent.toByteArray());
    }

    @Test
    void otherConnectionsNeverReachAPod() throws Exception {
        var hello = hello("a.example");
        assertThat(exchange(records(hello("b.example"), 16_000))).isEmpty();
        assertThat(exchange(records(hello(null), 16_000))).isEmpty();
        assertThat(exchange(records(Arrays.copyOf(hello, 60), 16_000))).isEmpty();
        assertThat(exchange("GET /".getBytes(US_ASCII))).isEmpty();
        assertThat(podConnections).hasValue(0);
    }

    @Test
    void anHttpsPortRelaysSomeServerNamesAndTerminatesTheOthers() throws Exception {
        var certificate =
                TestCertificates.always(TestCertificates.create("b", "EC", "dns:b.example"));
        port =
                server.open(
                        _ -> new RoutingDecision.NoContent(),
                        certificate,
                        () -> (name, _) -> name.equals("a.example") ? BACKEND : null);
        var relayed = records(hello("a.example"), 16_000);

        assertThat(exchange(relayed)).isEqualTo(relayed);
        try (var client = new Socket(LOOPBACK, port)) {
            client.getOutputStream().write(records(hello("b.example"), 16_000));
            assertThat(client.getInputStream().readNBytes(6)[5])
                    .as("the type of a ServerHello")
                    .isEqualTo((byte) 2);
        }
        assertThat(podConnections).hasValue(1);
    }

    @Test
    void aDamagedHelloOnlyClosesItsConnection() throws Exception {
        var records = records(hello("a.example"), 16_000);
        int failures = 0;
        for (int at = 0; at < records.length; at++) {
            var damaged = records.clone();
            damaged[at] ^= (byte) 0xFF;
            var channel = new EmbeddedChannel(new ServerNameDecoder(_ -> {}));
            channel.writeInbound(Unpooled.wrappedBuffer(damaged));
            failures += channel.isOpen() ? 0 : 1;
            channel.finishAndReleaseAll();
        }
        assertThat(failures).isGreaterThan(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8 << 20})
    void relaysTcpAndEachSidesEnd(int size) throws Exception {
        port = server.openTcp((_, _) -> BACKEND);
        var data = new byte[size];
        new SplittableRandom(1).nextBytes(data);
        assertThat(exchange(data)).isEqualTo(data);
        assertThat(podConnections).hasValue(1);
    }

    @Test
    void aTcpServerMaySpeakFirstAndAPortWithoutARouteClosesConnections() throws Exception {
        var greeter = new RawPod(connection -> connection.send("hello"));
        try (greeter;
                var proxy =
                        new HttpProxyServer(
                                (_, _) -> new BackendEndpoint("127.0.0.1", greeter.port()),
                                (_, _, _) -> true);
                var routed = RawConnection.to(proxy.openTcp((_, _) -> BACKEND));
                var unrouted = RawConnection.to(proxy.openTcp((_, _) -> null))) {
            assertThat(routed.rest()).isEqualTo("hello");
            assertThat(unrouted.rest()).isEmpty();
        }
    }

    @Test
    void aUdpFlowGetsItsOwnRepliesAndLeavesAPodOrRouteThatIsGone() throws Exception {
        int proxy =
                server.openUdp(
                        new StreamRouter() {
                            @Override
                            public ServiceBackend route(String serverName, InetAddress client) {
                                return new ServiceBackend(BACKEND.service(), null, 53, true, null);
                            }

                            @Override
                            public boolean keeps(ServiceBackend backend) {
                                return udpRouted;
                            }
                        });
        try (var first = udpEcho("first");
                var second = udpEcho("second");
                var one = udpClient(proxy);
                var other = udpClient(proxy)) {
            udpPod = first.getLocalPort();
            var large = "x".repeat(60_000);
            var seen = call(one, large).split(" ");
            assertThat(List.of(seen[0], seen[2])).containsExactly("first", large);
            assertThat(call(other, "b")).endsWith(" b").doesNotContain(" " + seen[1] + " ");
            assertThat(call(one, "a")).isEqualTo("first " + seen[1] + " a");

            udpPod = second.getLocalPort();
            var moved = awaitReply(one, reply -> reply.startsWith("second"));
            udpRouted = false;
            awaitReply(one, reply -> !reply.equals(moved));
        }
    }

    /** A datagram can be lost as its flow ends. */
    private static String awaitReply(DatagramSocket client, Predicate<String> condition)
            throws IOException {
        client.setSoTimeout(500);
        return Polling.await("another flow")
                .ignoreExceptions()
                .until(() -> call(client, "a"), condition);
    }

    /** Replies with its name, the sender's port and the datagram. */
    private static DatagramSocket udpEcho(String name) throws IOException {
        var socket = new DatagramSocket(0, LOOPBACK);
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        while (true) {
                            var packet = receive(socket);
                            packet.setData(
                                    (name + " " + packet.getPort() + " " + text(packet))
                                            .getBytes(US_ASCII));
                            socket.send(packet);
                        }
                    } catch (IOException _) {
                        // The test has ended.
                    }
                });
        return socket;
    }

    private static DatagramSocket udpClient(int port) throws IOException {
        var socket = new DatagramSocket();
        socket.connect(LOOPBACK, port);
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static String call(DatagramSocket client, String text) throws IOException {
        client.send(new DatagramPacket(text.getBytes(US_ASCII), text.length()));
        return text(receive(client));
    }

    private static DatagramPacket receive(DatagramSocket socket) throws IOException {
        var packet = new DatagramPacket(new byte[65_535], 65_535);
        socket.receive(packet);
        return packet;
    }

    private static String text(DatagramPacket packet) {
        return new String(packet.getData(), 0, packet.getLength(), US_ASCII);
    }

    @Test
    void silentClientsMakeWayForNewOnes() throws Exception {
        var silent = new ArrayList<Socket>();
        try {
            for (int i = 0; i < BUDGET - 1; i++) {
                silent.add(new Socket(LOOPBACK, port));
            }
            assertThat(exchange(records(hello("a.example"), 16_000))).isNotEmpty();
            silent.getFirst().setSoTimeout(20_000);
            assertThat(silent.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (var socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void udpFlowsLeaveCapacityForConnectionsAndForOtherClientsFlows() throws Exception {
        int proxy =
                server.openUdp(
                        (_, _) -> new ServiceBackend(BACKEND.service(), null, 53, true, null));
        try (var echo = udpEcho("pod");
                var steady = udpClient(proxy)) {
            udpPod = echo.getLocalPort();
            var flow = call(steady, "a");
            for (int i = 0; i < BUDGET + 50; i++) {
                try (var client = new DatagramSocket(0, InetAddress.getByName("127.0.0.2"))) {
                    client.connect(LOOPBACK, proxy);
                    client.setSoTimeout(20_000);
                    call(client, "b");
                }
            }

            assertThat(call(steady, "a")).isEqualTo(flow);
            assertThat(exchange(records(hello("a.example"), 16_000))).isNotEmpty();
        }
    }

    private byte[] exchange(byte[] sent) throws IOException {
        try (var client = new Socket(LOOPBACK, port)) {
            client.getOutputStream().write(sent);
            client.shutdownOutput();
            return client.getInputStream().readAllBytes();
        }
    }

    /** Returns a ClientHello without its record header. */
    private static byte[] hello(String serverName) throws Exception {
        var engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setServerNames(
                serverName == null ? List.of() : List.of(new SNIHostName(serverName)));
        engine.setSSLParameters(parameters);
        var record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOfRange(record.array(), 5, record.position());
    }

    private static byte[] records(byte[] message, int size) {
        var records = new ByteArrayOutputStream();
        for (int at = 0; at < message.length; at += size) {
            int length = Math.min(size, message.length - at);
            records.writeBytes(new byte[] {22, 3, 1, (byte) (length >> 8), (byte) length});
            records.write(message, at, length);
        }
        return records.toByteArray();
    }
}
