package dev.kaptan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.httpclient.Http1Response;
import dev.kaptan.service.inprocess.InProcessEndpoint;
import dev.kaptan.testing.Polling;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InProcessConnectorTest {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final Server server = new Server(RequestThreadPools.unbounded("test"));
    private final InProcessConnector connector =
            new InProcessConnector(server, new HttpConnectionFactory());
    private final AtomicLong written = new AtomicLong();
    private final CompletableFuture<Thread> endlessWriter = new CompletableFuture<>();
    private final CompletableFuture<IOException> writeFailure = new CompletableFuture<>();

    /** Echoes a POST, and responds to a GET without end. */
    private final class EchoHandler extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback done)
                throws IOException {
            if (request.getMethod().equals("POST")) {
                var body = Content.Source.asInputStream(request).readAllBytes();
                response.write(true, ByteBuffer.wrap(body), done);
                return true;
            }
            endlessWriter.complete(Thread.currentThread());
            try {
                while (true) {
                    Content.Sink.write(response, false, ByteBuffer.allocate(1024));
                    written.addAndGet(1024);
                }
            } catch (IOException e) {
                writeFailure.complete(e);
                done.failed(e);
                return true;
            }
        }
    }

    @BeforeEach
    void start() throws Exception {
        server.addConnector(connector);
        server.setHandler(new EchoHandler());
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    private InProcessEndpoint.Connection send(String method, byte[] body) throws IOException {
        var connection = connector.connect();
        var head = "%s / HTTP/1.1\r\nHost: node\r\nContent-Length: %d\r\n\r\n";
        connection.out().write(head.formatted(method, body.length).getBytes(US_ASCII));
        connection.out().write(body);
        return connection;
    }

    private byte[] echo(byte[] body) throws IOException {
        var connection = send("POST", body);
        try (var transport = connection.transport()) {
            return Http1Response.read("POST", connection.in()).body().readAllBytes();
        }
    }

    @Test
    void carriesMoreThanItsPipesHoldInBothDirections() throws IOException {
        var body = new byte[3 << 20];
        new SplittableRandom(1).nextBytes(body);

        assertThat(echo(body)).isEqualTo(body);

        Polling.await(SOON).until(() -> connector.getConnectedEndPoints().isEmpty());
    }

    @Test
    void aStalledReaderStopsOnlyItsOwnWriterUntilItLeaves() throws IOException {
        var stalled = send("GET", new byte[0]);
        Polling.await(SOON)
                .until(() ->
                        written.get() > 200_000
                                && endlessWriter.join().getState() == Thread.State.WAITING);

        assertThat(echo(new byte[] {7})).containsExactly(7);
        assertThat(written).hasValueLessThan(1 << 20);

        stalled.transport().close();

        assertThat(writeFailure).succeedsWithin(SOON);
    }

    @Test
    void stoppingEndsTheConnections() throws Exception {
        var idle = connector.connect();

        server.stop();

        assertThat(idle.in().read()).isEqualTo(-1);
    }
}
