package dev.kaptan.runtime.cri.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.adapter.BoundedPipe;
import dev.kaptan.runtime.http.EngineStream;
import dev.kaptan.runtime.spdy.SpdySession;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/**
 * A connection using the {@code portforward.k8s.io} protocol: one stream for data and one for an
 * error message. The engine closes both when the connection ends.
 */
final class SpdyPortConnection implements PortConnection {

    private static final Logger LOG = LoggerFactory.getLogger(SpdyPortConnection.class);

    private final SpdyConnection connection;
    private final int errorStream;
    private final int dataStream;
    private final BoundedPipe responses = new BoundedPipe();
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();
    private final CountDownLatch ends = new CountDownLatch(2);

    private SpdyPortConnection(SpdyConnection connection, int port) throws IOException {
        this.connection = connection;
        this.errorStream = open("error", port);
        this.dataStream = open("data", port);
    }

    private int open(String type, int port) throws IOException {
        var headers = Map.of("streamtype", type, "port", Integer.toString(port), "requestid", "0");
        return connection.frames().open(headers);
    }

    static SpdyPortConnection start(EngineStream upgraded, int port) throws IOException {
        var remote = new SpdyPortConnection(new SpdyConnection(upgraded), port);
        Thread.ofVirtual().name("port-streams").start(remote::demultiplex);
        return remote;
    }

    private void demultiplex() {
        try {
            connection.receive(new ResponseReceiver());
        } catch (IOException e) {
            LOG.debug("The streams of a port ended", e);
        } finally {
            responses.end();
            connection.close();
            ends.countDown();
            ends.countDown();
        }
    }

    private final class ResponseReceiver implements SpdySession.FrameListener {
        @Override
        public void data(int stream, ByteBuffer bytes) {
            if (stream == dataStream) {
                responses.write(bytes);
            } else if (stream == errorStream) {
                error.write(bytes.array(), 0, bytes.limit());
            }
        }

        @Override
        public void ended(int stream) {
            if (stream == dataStream) {
                responses.end();
            }
            ends.countDown();
            if (ends.getCount() == 0) {
                connection.close();
            }
        }

        @Override
        public void reset(int stream) {
            ended(stream);
        }
    }

    @Override
    public InputStream in() {
        return responses.input();
    }

    @Override
    public OutputStream out() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                connection.frames().write(dataStream, bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                connection.frames().end(dataStream);
            }
        };
    }

    @Override
    public @Nullable String failure() throws InterruptedException {
        ends.await();
        return error.size() == 0 ? null : error.toString(UTF_8);
    }

    @Override
    public void close() {
        connection.close();
        responses.closeReader();
    }
}
