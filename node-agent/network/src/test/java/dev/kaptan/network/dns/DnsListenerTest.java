package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/** No queries from one Pod can deny DNS service to other Pods. */
@Timeout(300)
class DnsListenerTest {

    private static final String WEB = "web.default.svc.cluster.local.";

    private final CountDownLatch over = new CountDownLatch(1);
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private DnsListener port;

    @BeforeEach
    void start() throws IOException {
        port = start(Duration.ofMinutes(5));
    }

    private DnsListener start(Duration timeout) throws IOException {
        var zone =
                new ClusterZone(
                        "cluster.local",
                        new FakeServices(List.of(web(), external("x".repeat(64))), List.of()));
        var started =
                DnsListener.open(
                        new DnsQueryHandler(
                                new DnsResponder(
                                        zone,
                                        () -> StaticHosts.NONE,
                                        CoreDnsRules::new,
                                        null,
                                        new ConcurrencyLimitedResolver(this::upstream)),
                                new ClusterResponseCache()),
                        0,
                        timeout);
        open.push(started);
        return started;
    }

    private static Service web() {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withClusterIP("10.96.0.20")
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
    }

    /** The API server accepts labels that are invalid in DNS. */
    private static Service external(String target) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("long")
                .endMetadata()
                .withNewSpec()
                .withType("ExternalName")
                .withExternalName(target)
                .endSpec()
                .build();
    }

    private Message upstream(Message question, boolean overTcp) throws IOException {
        var name = question.getQuestion().getName();
        if (name.toString().startsWith("slow")) {
            try {
                over.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new IOException("nobody answers");
        }
        var answer = DnsResponder.reply(question, Rcode.NOERROR);
        answer.addRecord(
                new ARecord(name, DClass.IN, 60, InetAddress.getByName("192.0.2.1")),
                Section.ANSWER);
        return answer;
    }

    @AfterEach
    void stop() throws Exception {
        over.countDown();
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private static byte[] question(String name) throws IOException {
        return Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN))
                .toWire();
    }

    /** Linux treats all of 127.0.0.0/8 as local. */
    private static InetAddress client(int number) throws IOException {
        return InetAddress.getByName("127.0.1." + number);
    }

    private DatagramSocket socket(int client) throws IOException {
        var socket = new DatagramSocket(0, client(client));
        open.push(socket);
        socket.connect(InetAddress.getLoopbackAddress(), port.portNumber());
        return socket;
    }

    private static void send(DatagramSocket socket, byte[] bytes) throws IOException {
        socket.send(new DatagramPacket(bytes, bytes.length));
    }

    /** Returns null on timeout. */
    private static Message receive(DatagramSocket socket) throws IOException {
        try {
            var packet = new DatagramPacket(new byte[1500], 1500);
            socket.receive(packet);
            return new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
        } catch (SocketTimeoutException e) {
            return null;
        }
    }

    /** Retries as clients do, because a datagram may be lost. */
    private Message query(int client, String name) throws IOException {
        var socket = socket(client);
        socket.setSoTimeout(2_000);
        for (int i = 0; i < 30; i++) {
            send(socket, question(name));
            var answer = receive(socket);
            if (answer != null) {
                return answer;
            }
        }
        throw new AssertionError("no answer for " + name);
    }

    private String code(int client, String name) throws IOException {
        return Rcode.string(query(client, name).getRcode());
    }

    @Test
    @Tag("integration")
    void idleConnectionsDoNotBlockOtherClients() throws Exception {
        for (int i = 0; i < 600; i++) {
            open.push(
                    new Socket(
                            InetAddress.getLoopbackAddress(),
                            port.portNumber(),
                            client(1 + i / 25),
                            0));
        }
        assertThat(code(100, WEB)).isEqualTo("NOERROR");
        assertThat(code(100, "www.example.com.")).isEqualTo("NOERROR");
    }

    @Test
    void clusterQueriesDoNotWaitForUpstreamServers() throws Exception {
        for (int client = 1; client <= 8; client++) {
            var socket = socket(client);
            for (int i = 0; i < 150; i++) {
                send(socket, question("slow" + i + ".example.com."));
            }
        }
        for (int client : new int[] {1, 100}) {
            assertThat(code(client, WEB)).isEqualTo("NOERROR");
        }
    }

    @Test
    void oneClientCannotExhaustTheUpstreamLimit() throws Exception {
        var greedy = socket(1);
        greedy.setSoTimeout(200);
        Message rejection = null;
        for (int i = 0; rejection == null; i++) {
            assertThat(i).isLessThan(1_000);
            send(greedy, question("slow" + i + ".example.com."));
            rejection = i < ConcurrencyLimitedResolver.MAX_PER_CLIENT ? null : receive(greedy);
        }
        assertThat(rejection.getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(code(2, "www.example.com.")).isEqualTo("NOERROR");
    }

    @Test
    void anInvalidDnsNameYieldsAFailure() throws Exception {
        assertThat(code(1, "long.default.svc.cluster.local.")).isEqualTo("SERVFAIL");
    }

    @Test
    void closesAConnectionThatTricklesBytes() throws Exception {
        var strict = start(Duration.ofMillis(400));
        try (var slow = new Socket(InetAddress.getLoopbackAddress(), strict.portNumber())) {
            slow.getOutputStream().write(new byte[] {1, 0});
            long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
            boolean cut = false;
            while (!cut && System.nanoTime() < end) {
                try {
                    slow.setSoTimeout(100);
                    slow.getOutputStream().write(0);
                    cut = slow.getInputStream().read() < 0;
                } catch (SocketTimeoutException e) {
                    // still open
                } catch (IOException reset) {
                    cut = true;
                }
            }
            assertThat(cut).isTrue();
        }
    }

    /**
     * Sends truncated, mutated and random messages, including compressed names that point to
     * themselves.
     */
    @Test
    void survivesHostileMessages() throws Exception {
        long seed = 15;
        var random = new SplittableRandom(seed);
        var socket = socket(1);
        for (int i = 0; i < 4_000; i++) {
            var bytes = hostile(random);
            send(socket, bytes);
            if (i % 40 == 0) {
                exchange(bytes);
            }
        }
        assertThat(code(2, WEB)).as("seed " + seed).isEqualTo("NOERROR");
        assertThat(code(1, WEB)).as("seed " + seed).isEqualTo("NOERROR");
        var answer = new Message(exchange(question(WEB)));
        assertThat(answer.getSection(Section.ANSWER)).as("seed " + seed).hasSize(1);
    }

    private static byte[] hostile(SplittableRandom random) throws IOException {
        var bytes = question(random.nextBoolean() ? WEB : "www.example.com.");
        switch (random.nextInt(4)) {
            case 0 -> bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            case 1 -> {
                for (int i = 0; i < 4; i++) {
                    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
                }
            }
            case 2 -> {
                bytes[12] = (byte) 0xc0;
                bytes[13] = (byte) (10 + random.nextInt(5));
            }
            default -> {
                bytes = new byte[random.nextInt(1400)];
                random.nextBytes(bytes);
            }
        }
        return bytes;
    }

    /** Sends a message over TCP. Returns an empty array if the server closes the connection. */
    private byte[] exchange(byte[] message) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port.portNumber())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(
                            ByteBuffer.allocate(2 + message.length)
                                    .putShort((short) message.length)
                                    .put(message)
                                    .array());
            socket.shutdownOutput();
            var input = new DataInputStream(socket.getInputStream());
            return input.readNBytes(input.readUnsignedShort());
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            return new byte[0];
        }
    }
}
