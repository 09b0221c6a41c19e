package dev.kaptan.runtime.cri.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.adapter.BoundedPipe;
import dev.kaptan.runtime.http.EngineStream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A session using the {@code v4.channel.k8s.io} protocol: one stream for each standard stream, one
 * for the exit status and one for terminal resizes. A dedicated thread demultiplexes them.
 */
final class SpdyStreamSession implements StreamSession {

    private static final Logger LOG = LoggerFactory.getLogger(SpdyStreamSession.class);

    private static final int NONE = 0;

    private final SpdyConnection connection;
    private final StreamOptions options;
    private final ExitCodeResolver exit;
    private final int errorStream;
    private final int stdinStream;
    private final int stdoutStream;
    private final int stderrStream;
    private final int resizeStream;
    private final BoundedPipe stdout = new BoundedPipe();
    private final BoundedPipe stderr = new BoundedPipe();
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();
    private final CompletableFuture<RemoteExitStatus> end = new CompletableFuture<>();

    /** Opens all streams: the server waits for them before it starts the command. */
    private SpdyStreamSession(
            SpdyConnection connection, StreamOptions options, ExitCodeResolver exit)
            throws IOException {
        this.connection = connection;
        this.options = options;
        this.exit = exit;
        this.errorStream = open("error");
        this.stdinStream = options.stdin() ? open("stdin") : NONE;
        this.stdoutStream = options.stdout() ? open("stdout") : NONE;
        this.stderrStream = options.stderr() ? open("stderr") : NONE;
        this.resizeStream = options.tty() ? open("resize") : NONE;
    }

    private int open(String type) throws IOException {
        return connection.frames().open(Map.of("streamtype", type));
    }

    static SpdyStreamSession start(
            EngineStream upgraded, StreamOptions options, ExitCodeResolver exit)
            throws IOException {
        var session = new SpdyStreamSession(new SpdyConnection(upgraded), options, exit);
        Thread.ofVirtual().name("container-streams").start(session::demultiplex);
        return session;
    }

    private void demultiplex() {
        try {
            connection.receive(this::receive);
            end.complete(RemoteExitStatus.parse(error.toByteArray()));
        } catch (IOException | RuntimeException e) {
            LOG.debug("The streams of a command ended early", e);
            end.completeExceptionally(e);
        } finally {
            stdout.end();
            stderr.end();
            connection.close();
        }
    }

    private void receive(int stream, ByteBuffer bytes) {
        if (stream == stdoutStream) {
            stdout.write(bytes);
        } else if (stream == stderrStream) {
            stderr.write(bytes);
        } else if (stream == errorStream) {
            error.write(bytes.array(), 0, bytes.limit());
        }
    }

    @Override
    public OutputStream stdin() {
        return options.stdin() ? new StdinStream() : OutputStream.nullOutputStream();
    }

    private final class StdinStream extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            connection.frames().write(stdinStream, bytes, offset, length);
        }

        @Override
        public void close() {
            closeStdin();
        }
    }

    @Override
    public InputStream stdout() {
        return stdout.input();
    }

    @Override
    public InputStream stderr() {
        return stderr.input();
    }

    @Override
    public void closeStdin() {
        if (options.stdin()) {
            sendQuietly("end of input", () -> connection.frames().end(stdinStream));
        }
    }

    @Override
    public void resize(int width, int height) {
        if (options.tty()) {
            byte[] size = "{\"Width\":%d,\"Height\":%d}\n".formatted(width, height).getBytes(UTF_8);
            sendQuietly(
                    "size", () -> connection.frames().write(resizeStream, size, 0, size.length));
        }
    }

    private interface SendAction {
        void send() throws IOException;
    }

    private static void sendQuietly(String what, SendAction sendAction) {
        try {
            sendAction.send();
        } catch (IOException e) {
            LOG.debug("The command exited before it received the {}", what, e);
        }
    }

    @Override
    public int awaitExit() throws InterruptedException {
        try {
            return exit.code(end.get());
        } catch (ExecutionException e) {
            throw ContainerRuntimeException.of(
                    Kind.ENGINE_UNAVAILABLE,
                    "lost the connection to a command: " + e.getMessage(),
                    e);
        }
    }

    @Override
    public void close() {
        connection.close();
        stdout.closeReader();
        stderr.closeReader();
    }
}
