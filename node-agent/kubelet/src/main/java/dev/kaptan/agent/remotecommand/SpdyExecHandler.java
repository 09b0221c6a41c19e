package dev.kaptan.agent.remotecommand;

import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.spdy.SpdySession;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Serves an exec or attach over SPDY/3.1. The client opens one stream per channel, named by the
 * {@code streamtype} header; the command starts once all streams are open.
 */
public final class SpdyExecHandler implements ClientStreamHandler {

    private static final Logger LOG = LoggerFactory.getLogger(SpdyExecHandler.class);

    /** How long the client has to open all streams; the kubelet's stream creation timeout. */
    private static final int SECONDS_TO_OPEN = 30;

    private static final Map<String, Byte> CHANNELS =
            Map.of(
                    "stdin", ExecChannels.STDIN,
                    "stdout", ExecChannels.STDOUT,
                    "stderr", ExecChannels.STDERR,
                    "error", ExecChannels.ERROR,
                    "resize", ExecChannels.RESIZE);

    /** Starts the command. */
    @FunctionalInterface
    public interface SessionStarter {

        /** Returns the session, or null after sending the error to the client. */
        @Nullable StreamSession start(ExecChannels channels) throws IOException;
    }

    private final SpdyExecProtocol protocol;
    private final SessionStarter starter;
    private final SpdySession frames;
    private final ExecutorService threads;
    private final Runnable ended;
    private final StreamReceiver receiver = new StreamReceiver();
    private final CountDownLatch complete = new CountDownLatch(1);

    /** The stream IDs by channel. */
    private final Map<Byte, Integer> streams = new ConcurrentHashMap<>();

    private volatile @Nullable RemoteCommandSession command;
    private volatile boolean disconnected;

    /**
     * @param options the streams that the client has announced
     * @param frames writes frames to the client
     * @param ended runs once everything has been sent to the client; must not block
     */
    public SpdyExecHandler(
            SpdyExecProtocol protocol,
            StreamOptions options,
            SessionStarter starter,
            SpdySession frames,
            ExecutorService threads,
            Runnable ended) {
        this.protocol = protocol;
        this.starter = starter;
        this.frames = frames;
        this.threads = threads;
        this.ended = ended;
        receiver.await(options);
        threads.execute(this::enforceStreamCreationTimeout);
    }

    private void enforceStreamCreationTimeout() {
        try {
            if (!complete.await(SECONDS_TO_OPEN, TimeUnit.SECONDS)) {
                LOG.debug("timed out waiting for client to create streams");
                ended.run();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void received(ByteBuffer piece) throws IOException {
        frames.receive(piece, receiver);
    }

    /** Dispatches the client's frames. Called for one frame at a time. */
    private final class StreamReceiver implements SpdySession.FrameListener {

        private final Set<Byte> missing = new HashSet<>(Set.of(ExecChannels.ERROR));

        void await(StreamOptions options) {
            expect(ExecChannels.STDIN, options.stdin());
            expect(ExecChannels.STDOUT, options.stdout());
            expect(ExecChannels.STDERR, options.stderr());
            expect(ExecChannels.RESIZE, options.tty() && protocol.resizes());
        }

        private void expect(byte channel, boolean announced) {
            if (announced) {
                missing.add(channel);
            }
        }

        @Override
        public void opened(int stream, Map<String, String> headers) throws IOException {
            var type = headers.getOrDefault("streamtype", "");
            Byte channel = CHANNELS.get(type);
            if (channel == null || streams.putIfAbsent(channel, stream) != null) {
                LOG.debug("unexpected stream type: \"{}\"", type);
                frames.reset(stream);
                return;
            }
            frames.reply(stream);
            if (missing.remove(channel) && missing.isEmpty()) {
                complete.countDown();
                start();
            }
        }

        @Override
        public void data(int stream, ByteBuffer bytes) throws IOException {
            var running = command;
            if (running != null) {
                pass(running, stream, bytes);
            } else if (!missing.isEmpty()) {
                // Resets the stream instead of silently dropping data sent before all streams are
                // open.
                frames.reset(stream);
            }
        }

        private void pass(RemoteCommandSession running, int stream, ByteBuffer bytes) {
            try {
                if (isOf(ExecChannels.STDIN, stream)) {
                    running.received(ExecChannels.STDIN, bytes);
                } else if (isOf(ExecChannels.RESIZE, stream)) {
                    running.received(ExecChannels.RESIZE, bytes);
                }
            } catch (IOException
                    | RuntimeException e) { // a resize message may contain arbitrary text
                LOG.debug("Failed to pass input to the command: {}", e.getMessage());
            }
        }

        @Override
        public void ended(int stream) throws IOException {
            var running = command;
            if (running != null && isOf(ExecChannels.STDIN, stream)) {
                running.received(
                        ExecChannels.CLOSE, ByteBuffer.wrap(new byte[] {ExecChannels.STDIN}));
            }
        }

        @Override
        public void reset(int stream) throws IOException {
            ended(stream);
        }
    }

    private boolean isOf(byte channel, int stream) {
        Integer known = streams.get(channel);
        return known != null && known == stream;
    }

    private void start() throws IOException {
        var channels = new ExecChannels(protocol.sendsStatus(), this::send);
        var session = starter.start(channels);
        if (session == null) {
            end();
            return;
        }
        var started = new RemoteCommandSession(session, channels, threads);
        command = started;
        if (disconnected) {
            started.close();
            return;
        }
        threads.execute(() -> {
            try {
                started.run();
            } finally {
                end();
            }
        });
    }

    private void send(byte channel, byte[] data, int length) throws IOException {
        Integer stream = streams.get(channel);
        if (stream != null) {
            frames.write(stream, data, 0, length);
        }
    }

    private void end() {
        try {
            for (int stream : streams.values()) {
                frames.end(stream);
            }
        } catch (IOException gone) {
            LOG.debug("The exec client disconnected: {}", gone.getMessage());
        }
        ended.run();
    }

    @Override
    public void close() {
        disconnected = true;
        complete.countDown();
        var running = command;
        if (running != null) {
            running.close();
        }
        frames.close();
    }
}
