package dev.kaptan.network.passthrough;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.network.http.BackendEndpoint;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.plugin.cache.ObjectKey;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;

/** Sends the JDK's ClientHello through the server to a Pod that returns what it received. */
@Timeout(120)
class TlsPassthroughServerTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final ServiceBackend BACKEND =
            new ServiceBackend(new ObjectKey("n", "a"), null, 443);

    private final AtomicInteger podConnections = new AtomicInteger();
    private ServerSocket pod;
    private TlsPassthroughServer server;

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
                new TlsPassthroughServer(
                        name -> name.equals("a.example") ? BACKEND : null,
                        (backend, tried) -> endpoints.get(tried.size()),
                        null);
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
    void aDamagedHelloFailsOnlyWithAnIoException() throws Exception {
        var records = records(hello("a.example"), 16_000);
        int failures = 0;
        for (int at = 0; at < records.length; at++) {
            var damaged = records.clone();
            damaged[at] ^= (byte) 0xFF;
            try {
                ClientHello.read(new ByteArrayInputStream(damaged));
            } catch (IOException _) {
                failures++;
            }
        }
        assertThat(failures).isGreaterThan(10);
    }

    @Test
    void silentClientsMakeWayForNewOnes() throws Exception {
        var silent = new ArrayList<Socket>();
        try {
            for (int i = 0; i < TlsPassthroughServer.MAX_WAITING; i++) {
                silent.add(new Socket(LOOPBACK, server.port()));
            }
            assertThat(exchange(records(hello("a.example"), 16_000))).isNotEmpty();
            silent.getFirst().setSoTimeout(2_000);
            assertThat(silent.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            silent.forEach(TlsTunnel::close);
        }
    }

    private byte[] exchange(byte[] sent) throws IOException {
        try (var client = new Socket(LOOPBACK, server.port())) {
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
