package dev.kaptan.agent.portforward;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.spdy.SpdySession;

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
 * Forwards any number of connections over SPDY/3.1, either directly or tunneled through a WebSocket
 * (KEP-4006). Each connection has a data stream and an error stream with the same request ID.
 */
public final class SpdyPortForwarder implements PortForwarder {

    public static final String PROTOCOL = "portforward.k8s.io";

    /** The WebSocket subprotocol that tunnels SPDY port forwarding. */
    public static final String TUNNELLED = "SPDY/3.1+" + PROTOCOL;

    private static final Logger LOG = LoggerFactory.getLogger(SpdyPortForwarder.class);

    /** The maximum number of data or error streams whose counterpart has not been opened yet. */
    private static final int MAX_UNPAIRED_STREAMS = 1000;

    private final PortDialer dialer;
    private final ExecutorService threads;
    private final SpdySession frames;
    private final StreamPairReceiver streams = new StreamPairReceiver();

    /** The connections by data stream ID. */
    private final Map<Integer, ForwardedConnection> connections = new ConcurrentHashMap<>();

    /**
     * @param frames writes frames to the client
     */
    public SpdyPortForwarder(PortDialer dialer, SpdySession frames, ExecutorService threads) {
        this.dialer = dialer;
        this.threads = threads;
        this.frames = frames;
    }

    @Override
    public void received(ByteBuffer message) throws IOException {
        frames.receive(message, streams);
    }

    @Override
    public void close() {
        connections.values().forEach(ForwardedConnection::abort);
        frames.close();
    }

    /**
     * Pairs data and error streams and dispatches their frames. Called for one message at a time.
     */
    private final class StreamPairReceiver implements SpdySession.FrameListener {

        /**
         * The ID of each request's first stream, by request ID, until its second stream arrives.
         */
        private final Map<String, Integer> unpaired = new HashMap<>();

        @Override
        public void opened(int stream, Map<String, String> headers) throws IOException {
            var type = headers.getOrDefault("streamtype", "");
            int port = port(headers.getOrDefault("port", ""));
            boolean data = type.equals("data");
            if (port < 0 || !data && !type.equals("error")) {
                LOG.debug("Rejected a stream with the headers {}", headers);
                frames.reset(stream);
                return;
            }
            // Clients before Kubernetes 1.4 send no request ID. Pair their data stream with the
            // error stream opened just before it.
            var request = headers.getOrDefault("requestid", "of " + (data ? stream - 2 : stream));
            var other = unpaired.remove(request);
            if (other == null && unpaired.size() == MAX_UNPAIRED_STREAMS) {
                frames.reset(stream);
                return;
            }
            frames.reply(stream);
            if (other == null) {
                unpaired.put(request, stream);
            } else {
                connect(port, data ? stream : other, data ? other : stream);
            }
        }

        @Override
        public void data(int stream, ByteBuffer bytes) {
            var connection = connections.get(stream);
            if (connection != null) {
                connection.received(bytes);
            }
        }

        @Override
        public void ended(int stream) {
            var connection = connections.get(stream);
            if (connection != null) {
                connection.halfClose();
            }
        }

        @Override
        public void reset(int stream) {
            var connection = connections.get(stream);
            if (connection != null) {
                connection.abort();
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
        var connection =
                new ForwardedConnection(port, new StreamPair(dataStream, errorStream), threads);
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
        public void write(byte[] bytes, int length) throws IOException {
            frames.write(dataStream, bytes, 0, length);
        }

        @Override
        public void end(@Nullable String failure) throws IOException {
            connections.remove(dataStream);
            if (failure != null) {
                var message = failure.getBytes(UTF_8);
                frames.write(errorStream, message, 0, message.length);
            }
            frames.end(errorStream);
            frames.end(dataStream);
        }
    }
}
