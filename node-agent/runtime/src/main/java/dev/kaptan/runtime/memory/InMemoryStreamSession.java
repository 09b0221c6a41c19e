package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** A simulated command that runs once its input is closed, or immediately if it has none. */
final class InMemoryStreamSession implements StreamSession {

    private final ByteArrayOutputStream stdin = new ByteArrayOutputStream();
    private final CompletableFuture<ExecResult> result = new CompletableFuture<>();
    private final Function<byte[], ExecResult> command;
    private final StreamOptions options;

    private InMemoryStreamSession(StreamOptions options, Function<byte[], ExecResult> command) {
        this.options = options;
        this.command = command;
    }

    static InMemoryStreamSession start(
            StreamOptions options, Function<byte[], ExecResult> command) {
        var session = new InMemoryStreamSession(options, command);
        if (!options.stdin()) {
            session.closeStdin();
        }
        return session;
    }

    @Override
    public OutputStream stdin() {
        return stdin;
    }

    @Override
    public InputStream stdout() {
        return options.stdout()
                ? new DeferredOutput(ExecResult::stdout)
                : InputStream.nullInputStream();
    }

    @Override
    public InputStream stderr() {
        return options.stderr()
                ? new DeferredOutput(ExecResult::stderr)
                : InputStream.nullInputStream();
    }

    @Override
    public void closeStdin() {
        if (!result.isDone()) {
            result.complete(command.apply(stdin.toByteArray()));
        }
    }

    /** Simulated commands have no terminal. */
    @Override
    public void resize(int width, int height) {}

    /**
     * Returns the exit code. If neither stdout nor stderr was requested, closes stdin first so that
     * the command runs.
     */
    @Override
    public int awaitExit() throws InterruptedException {
        if (!options.stdout() && !options.stderr()) {
            closeStdin();
        }
        try {
            return result.get().exitCode();
        } catch (ExecutionException e) {
            throw ContainerRuntimeException.of(
                    Kind.EXEC, "the session was closed before the command ran", e);
        }
    }

    @Override
    public void close() {
        result.completeExceptionally(new IOException("the session was closed"));
    }

    /** An output stream of the command that blocks its reader until the command has run. */
    private final class DeferredOutput extends InputStream {
        private final Function<ExecResult, byte[]> part;
        private @Nullable InputStream bytes;

        DeferredOutput(Function<ExecResult, byte[]> part) {
            this.part = part;
        }

        @Override
        public int read() throws IOException {
            return bytes().read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return bytes().read(buffer, offset, length);
        }

        private InputStream bytes() throws IOException {
            if (bytes == null) {
                bytes = new ByteArrayInputStream(part.apply(await()));
            }
            return bytes;
        }

        private ExecResult await() throws IOException {
            try {
                return result.get();
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for a command", e);
            }
        }
    }
}
