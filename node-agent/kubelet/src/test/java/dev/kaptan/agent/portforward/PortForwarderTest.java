package dev.kaptan.agent.portforward;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.runtime.spdy.SpdySession;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class PortForwarderTest {

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** A textual log of what the client receives. */
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }

    private String next() throws InterruptedException {
        return String.valueOf(received.poll(30, TimeUnit.SECONDS));
    }

    /** A SPDY client whose frames reach the forwarder synchronously. */
    private final class SpdyPeer implements SpdySession.FrameListener {
        private final SpdySession frames = new SpdySession(this::send);
        private final SpdyPortForwarder agent =
                new SpdyPortForwarder(
                        LocalPortConnection::open, new SpdySession(this::receive), threads);

        private void send(ByteBuffer bytes) throws IOException {
            agent.received(bytes);
        }

        private void receive(ByteBuffer bytes) throws IOException {
            frames.receive(bytes, this);
        }

        int connect(int port, String request) throws IOException {
            frames.open(headers("error", port, request));
            return frames.open(headers("data", port, request));
        }

        private static Map<String, String> headers(String type, int port, String request) {
            return Map.of("streamtype", type, "port", "" + port, "requestid", request);
        }

        void write(int stream, String text) throws IOException {
            frames.write(stream, text.getBytes(ISO_8859_1), 0, text.length());
        }

        @Override
        public void data(int stream, ByteBuffer bytes) {
            received.add(stream + " " + ISO_8859_1.decode(bytes));
        }

        @Override
        public void ended(int stream) {
            received.add(stream + " ended");
        }

        @Override
        public void reset(int stream) {
            received.add(stream + " reset");
        }
    }

    @Test
    void carriesSeveralConnectionsWithTheirHalfCloses() throws Exception {
        var spdyPeer = new SpdyPeer();
        int first = spdyPeer.connect(server.getLocalPort(), "0");
        try (Socket one = server.accept()) {
            int second = spdyPeer.connect(server.getLocalPort(), "1");
            try (Socket two = server.accept()) {
                spdyPeer.write(second, "to two");
                spdyPeer.frames.end(second);
                assertThat(two.getInputStream().readAllBytes()).asString().isEqualTo("to two");
                two.getOutputStream().write("from two".getBytes(ISO_8859_1));
                assertThat(next()).isEqualTo(second + " from two");
            }
            assertThat(List.of(next(), next())).containsExactly("5 ended", second + " ended");
            spdyPeer.write(first, "x");
            assertThat(one.getInputStream().read()).isEqualTo('x');
        }
        assertThat(List.of(next(), next())).containsExactly("1 ended", first + " ended");
    }

    @Test
    void reportsARefusedConnectionAndContinues() throws Exception {
        int closed = server.getLocalPort();
        server.close();
        var spdyPeer = new SpdyPeer();
        spdyPeer.connect(closed, "0");
        assertThat(List.of(next(), next(), next()))
                .containsExactly("1 connection refused", "1 ended", "3 ended");
        listen();
        spdyPeer.connect(server.getLocalPort(), "1");
        server.accept().close();
        assertThat(next()).isEqualTo("5 ended");
    }

    @Test
    void closesTheConnectionsOfADisconnectedClient() throws Exception {
        var spdyPeer = new SpdyPeer();
        // Connect sequentially: the agent dials on separate threads, in any order.
        int stream = spdyPeer.connect(server.getLocalPort(), "0");
        try (Socket one = server.accept()) {
            spdyPeer.connect(server.getLocalPort(), "1");
            try (Socket two = server.accept()) {
                one.getOutputStream().write('x');
                assertThat(next()).as("the agent reads from the server").isEqualTo("3 x");
                spdyPeer.frames.reset(stream);
                assertThat(List.of(next(), next())).containsExactly("1 ended", "3 ended");
                spdyPeer.agent.close();
                assertThat(one.getInputStream().read()).isEqualTo(-1);
                assertThat(two.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void closesTheStreamsWhenTheServerResetsTheConnection() throws Exception {
        var spdyPeer = new SpdyPeer();
        spdyPeer.connect(server.getLocalPort(), "0");
        Socket socket = server.accept();
        socket.getOutputStream().write('x');
        assertThat(next()).isEqualTo("3 x");
        socket.setSoLinger(true, 0);
        socket.close();
        assertThat(List.of(next(), next())).containsExactly("1 ended", "3 ended");
    }

    @Test
    void rejectsStreamsWithoutAPort() throws Exception {
        var spdyPeer = new SpdyPeer();
        spdyPeer.frames.open(Map.of("streamtype", "data", "port", "0"));
        assertThat(next()).isEqualTo("1 reset");
        spdyPeer.frames.open(Map.of("streamtype", "else", "port", "80"));
        assertThat(next()).isEqualTo("3 reset");
    }

    @Test
    void limitsTheNumberOfUnpairedStreams() throws Exception {
        var spdyPeer = new SpdyPeer();
        for (int i = 0; i < 1000; i++) {
            spdyPeer.frames.open(SpdyPeer.headers("error", 80, "request " + i));
        }
        assertThat(received).isEmpty();
        spdyPeer.frames.open(SpdyPeer.headers("error", 80, "one more"));
        assertThat(next()).isEqualTo("2001 reset");
    }

    @Test
    void givesEachPortTwoChannels() throws Exception {
        int port = server.getLocalPort();
        var both = new String(new byte[] {(byte) port, (byte) (port >> 8)}, ISO_8859_1);
        var forwards =
                WebSocketPortForwarder.start(
                        ChannelProtocol.V4,
                        List.of(port, port),
                        LocalPortConnection::open,
                        frame -> received.add(ISO_8859_1.decode(frame).toString()),
                        () -> received.add("all ended"),
                        threads);
        assertThat(List.of(next(), next(), next(), next()))
                .containsExactly("\0" + both, "\1" + both, "\2" + both, "\3" + both);
        try (Socket one = server.accept();
                Socket two = server.accept()) {
            one.getOutputStream().write('1');
            two.getOutputStream().write('1');
            assertThat(List.of(next(), next())).containsExactlyInAnyOrder("\0001", "\0021");
            forwards.received(ByteBuffer.wrap(new byte[] {2, 'q'}));
            forwards.received(ByteBuffer.wrap(new byte[] {0, 'q'}));
            forwards.received(ByteBuffer.wrap(new byte[] {9, 'q'}));
            assertThat(one.getInputStream().read()).isEqualTo('q');
            assertThat(two.getInputStream().read()).isEqualTo('q');
        }
        assertThat(next()).isEqualTo("all ended");
    }
}
