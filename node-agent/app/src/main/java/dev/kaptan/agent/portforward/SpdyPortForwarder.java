package dev.kaptan.agent.portforward;

import dev.kaptan.runtime.spdy.SpdySession;
import static java.nio.charset.StandardCharsets.UTF_8;


import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/**
 * Any number of connections through SPDY/3.1, whose bytes travel as they are or in the messages of
 * a WebSocket (KEP-4006). Each has a stream for its data and one for the words of a failure, which
 * carry the same request id.
 */
public final class SpdyPortForwarder implements PortForwarder {

    public static final String PROTOCOL = "portforward.k8s.io";

    /** The subprotocol of a WebSocket that carries it. */
    public static final String TUNNELLED = "SPDY/3.1+" + PROTOCOL;

    private static final Logger LOG = LoggerFactory.getLogger(SpdyPortForwarder.class);

    /** Streams without their second one; a client has one for each connection that it begins. */
    private static final int MOST_WAITING = 1000;

    private final PortDialer dialer;
    private final ExecutorService threads;
    private final SpdySession frames;
    private final StreamPairReceiver streams = new StreamPairReceiver();

    /** By the number of the data stream. */
    private final Map<Integer, ForwardedConnection> connections = new ConcurrentHashMap<>();

    /**
     * @param frames to the client
     */
    public SpdyPortForwarder(PortDialer dialer, SpdySession frames, ExecutorService threads) {
        this.dialer = dialer;
        this.threads = threads;
        this.frames = frames;
    }

    @Override
    public void received(ByteBuffer message) throws IOException {
        var bytes = new byte[message.remaining()];
        message.get(bytes);
        frames.receive(bytes, bytes.length, streams);
    }

    @Override
    public void close() {
        connections.values().forEach(ForwardedConnection::abandon);
        frames.close();
    }

    /** Called for one message after the other. */
    private final class StreamPairReceiver implements SpdySession.FrameListener {

        /** The first stream of each request whose second one is yet to come. */
        private final Map<String, Integer> waiting = new HashMap<>();

        @Override
        public void opened(int stream, Map<String, String> headers) throws IOException {
            var type = headers.getOrDefault("streamtype", "");
            int port = port(headers.getOrDefault("port", ""));
            boolean data = type.equals("data");
            if (port < 0 || !data && !type.equals("error")) {
                LOG.debug("Refused a stream with the headers {}", headers);
                frames.reset(stream);
                return;
            }
            // Clients before Kubernetes 1.4 send no id, and open the error stream first.
            var request = headers.getOrDefault("requestid", "of " + (data ? stream - 2 : stream));
            var other = waiting.remove(request);
            if (other == null && waiting.size() == MOST_WAITING) {
                frames.reset(stream);
                return;
            }
            frames.reply(stream);
            if (other == null) {
                waiting.put(request, stream);
            } else {
                connect(port, data ? stream : other, data ? other : stream);
            }
        }

        @Override
        public void data(int stream, byte[] bytes) {
            var connection = connections.get(stream);
            if (connection != null) {
                connection.received(bytes);
            }
        }

        @Override
        public void ended(int stream) {
            var connection = connections.get(stream);
            if (connection != null) {
                connection.ended();
            }
        }

        @Override
        public void reset(int stream) {
            var connection = connections.get(stream);
            if (connection != null) {
                connection.abandon();
            }
        }
    }

    private static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            return port > 0 && port <= 0xffff ? port : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private void connect(int port, int dataStream, int errorStream) {
        var connection = new ForwardedConnection(port, new StreamPair(dataStream, errorStream), threads);
        connections.put(dataStream, connection);
        connection.start(dialer);
    }

    private final class StreamPair implements ForwardedConnection.ClientEndpoint {
        private final int dataStream;
        private final int errorStream;

        StreamPair(int dataStream, int errorStream) {
            this.dataStream = dataStream;
            this.errorStream = errorStream;
        }

        @Override
        public void answer(byte[] bytes, int length) throws IOException {
            frames.write(dataStream, bytes, 0, length);
        }

        @Override
        public void end(@Nullable String failure) throws IOException {
            connections.remove(dataStream);
            if (failure != null) {
                var words = failure.getBytes(UTF_8);
                frames.write(errorStream, words, 0, words.length);
            }
            frames.end(errorStream);
            frames.end(dataStream);
        }
    }
}
