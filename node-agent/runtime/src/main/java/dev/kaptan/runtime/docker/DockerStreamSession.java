package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.LogSink.LogStream;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.adapter.BoundedPipe;
import dev.kaptan.runtime.http.EngineStream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/** A session over an upgraded connection; a dedicated thread demultiplexes the streams. */
final class DockerStreamSession implements StreamSession {

    private static final Logger LOG = LoggerFactory.getLogger(DockerStreamSession.class);

    private final EngineStream stream;
    private final StreamOptions options;
    private final BiConsumer<Integer, Integer> resize;
    private final ExitCodeWaiter exitCode;
    private final Runnable hangUp;
    private final BoundedPipe stdout = new BoundedPipe();
    private final BoundedPipe stderr = new BoundedPipe();

    private DockerStreamSession(
            EngineStream stream,
            StreamOptions options,
            BiConsumer<Integer, Integer> resize,
            ExitCodeWaiter exitCode,
            Runnable hangUp) {
        this.stream = stream;
        this.options = options;
        this.resize = resize;
        this.exitCode = exitCode;
        this.hangUp = hangUp;
    }

    static DockerStreamSession start(
            EngineStream stream,
            StreamOptions options,
            BiConsumer<Integer, Integer> resize,
            ExitCodeWaiter exitCode,
            Runnable hangUp) {
        var session = new DockerStreamSession(stream, options, resize, exitCode, hangUp);
        Thread.ofVirtual().name("container-streams").start(session::demultiplex);
        return session;
    }

    /**
     * Returns whether to attach stdout. It is also attached if the client requested no output,
     * because Docker would otherwise keep the connection open until stdin ends.
     */
    static boolean attachesStdout(StreamOptions options) {
        return options.stdout() || !options.stderr();
    }

    private void demultiplex() {
        try {
            DockerStreamDemultiplexer.copy(stream.in(), options.tty(), this::pass);
        } catch (IOException e) {
            LOG.debug("The streams of a command ended early", e);
        } finally {
            stdout.end();
            stderr.end();
        }
    }

    private void pass(byte[] bytes, LogStream from) {
        if (from == LogStream.STDERR) {
            stderr.write(ByteBuffer.wrap(bytes));
        } else if (options.stdout()) {
            stdout.write(ByteBuffer.wrap(bytes));
        }
    }

    @Override
    public OutputStream stdin() {
        return options.stdin() ? stream.out() : OutputStream.nullOutputStream();
    }

    @Override
    public InputStream stdout() {
        return stdout.input();
    }

    @Override
    public InputStream stderr() {
        return stderr.input();
    }

    /** Half-closes the connection, which the engine passes on to the command as end-of-file. */
    @Override
    public void closeStdin() {
        try {
            stream.out().close();
        } catch (IOException e) {
            LOG.debug("The command exited before its input was closed", e);
        }
    }

    @Override
    public void resize(int width, int height) {
        if (!options.tty()) {
            return;
        }
        try {
            resize.accept(width, height);
        } catch (ContainerRuntimeException e) {
            LOG.debug("The command exited before it received the terminal size", e);
        }
    }

    @Override
    public int awaitExit() throws InterruptedException {
        return exitCode.await();
    }

    @Override
    public void hangUp() {
        hangUp.run();
    }

    @Override
    public void close() {
        stream.close();
        stdout.closeReader();
        stderr.closeReader();
    }
}
