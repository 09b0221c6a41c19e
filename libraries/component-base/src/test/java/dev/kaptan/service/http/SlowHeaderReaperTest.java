package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

class SlowHeaderReaperTest {

    private static final String COMPLETE_REQUEST = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";

    /** Fails the first scan, to verify that later scans still run. */
    private static final class FailingConnector extends ServerConnector {

        private final AtomicBoolean failed = new AtomicBoolean();

        FailingConnector(Server server) {
            super(server);
        }

        @Override
        public Collection<EndPoint> getConnectedEndPoints() {
            if (failed.compareAndSet(false, true)) {
                throw new IllegalStateException("a connection that has just ended");
            }
            return super.getConnectedEndPoints();
        }
    }

    private final Server server = new Server();
    private final CountDownLatch released = new CountDownLatch(1);
    private ServerConnector connector;

    @BeforeEach
    void start() throws Exception {
        connector = new FailingConnector(server);
        connector.addBean(new SlowHeaderReaper(connector, Duration.ofSeconds(1)));
        server.addConnector(connector);
        server.setHandler(
                new Handler.Abstract() {
                    @Override
                    public boolean handle(Request request, Response response, Callback callback)
                            throws Exception {
                        if (request.getHttpURI().getPath().equals("/late")) {
                            released.await();
                        }
                        response.write(true, ByteBuffer.wrap(new byte[] {'!'}), callback);
                        return true;
                    }
                });
        server.start();
        loadClasses();
    }

    /** Warms up the server. The first request is slow on a busy host and may time out. */
    private void loadClasses() {
        try (var first = send("GET / HTTP/1.0\r\n\r\n")) {
            first.getInputStream().readAllBytes();
        } catch (IOException cut) {
            // The classes are loaded either way.
        }
    }

    @AfterEach
    void stop() throws Exception {
        released.countDown();
        server.stop();
    }

    private Socket send(String text) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort());
        socket.setSoTimeout(60_000);
        write(socket, text);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }

    private static void readResponse(Socket socket) throws IOException {
        int read = socket.getInputStream().read();
        while (read != '!') {
            assertThat(read).isNotNegative();
            read = socket.getInputStream().read();
        }
    }

    private static void awaitEnd(Socket socket) {
        try {
            assertThat(socket.getInputStream().read()).isNegative();
        } catch (IOException reset) {
            assertThat(reset).isNotInstanceOf(java.net.SocketTimeoutException.class);
        }
    }

    @Test
    void disconnectsClientsThatNeverFinishTheirHeaders() throws Exception {
        try (var silent = send("");
                var slow = send("GET / HTTP/1.1\r\nHo");
                var second = send(COMPLETE_REQUEST)) {
            readResponse(second);
            write(second, "GET / HTTP/1.1\r\n");
            awaitEnd(silent);
            awaitEnd(slow);
            awaitEnd(second);
        }
    }

    /**
     * Waits for later connections to time out, which shows that the timeout has elapsed without
     * using a clock.
     */
    @Test
    void completeRequestsHaveNoTimeLimit() throws Exception {
        try (var idle = send(COMPLETE_REQUEST);
                var late = send("GET /late HTTP/1.1\r\nHost: a\r\n\r\n");
                var upload = send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n1")) {
            readResponse(idle);
            for (int i = 0; i < 2; i++) {
                try (var silent = send("")) {
                    awaitEnd(silent);
                }
            }
            write(idle, COMPLETE_REQUEST);
            readResponse(idle);
            released.countDown();
            readResponse(late);
            readResponse(upload);
        }
    }
}
