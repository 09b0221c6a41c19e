package dev.kaptan.agent.remotecommand;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.StreamSession;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Copies data between a client's channels and a command until the command exits. */
public final class RemoteCommandSession {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteCommandSession.class);

    /** With the header of its frame, a chunk fills two TLS records. */
    private static final int CHUNK = 32 * 1024 - 16;

    /** How long a command gets to read the input that was on its way when the client left. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean hasInput;
    private final StreamSession session;
    private final ExecChannels channels;
    private final ExecutorService threads;

    public RemoteCommandSession(
            StreamSession session, ExecChannels channels, ExecutorService threads) {
        this.session = session;
        this.channels = channels;
        this.threads = threads;
    }

    /** Copies all output, then sends the exit status. */
    public void run() {
        try (session) {
            var stderr =
                    threads.submit(() -> {
                        copy(session.stderr(), ExecChannels.STDERR);
                        return null;
                    });
            copy(session.stdout(), ExecChannels.STDOUT);
            stderr.get();
            sendExitStatus();
        } catch (IOException | ExecutionException gone) {
            LOG.debug("The stream client disconnected: {}", gone.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            ended.countDown();
        }
    }

    /**
     * Sends the exit code, or the runtime's error. Clients would treat a missing Status as success.
     */
    private void sendExitStatus() throws IOException, InterruptedException {
        try {
            channels.sendExitStatus(session.awaitExit());
        } catch (ContainerRuntimeException e) {
            channels.sendFailure(String.valueOf(e.getMessage()));
        }
    }

    private void copy(InputStream from, byte channel) throws IOException {
        var buffer = new byte[CHUNK];
        for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
            channels.send(channel, buffer, read);
        }
    }

    /** Processes a frame from the client, which must have an array. */
    public void received(ByteBuffer frame) throws IOException {
        if (!frame.hasRemaining()) {
            return;
        }
        received(frame.get(), frame);
    }

    void received(byte channel, ByteBuffer data) throws IOException {
        int start = data.arrayOffset() + data.position();
        switch (channel) {
            case ExecChannels.STDIN -> {
                hasInput = true;
                session.stdin().write(data.array(), start, data.remaining());
                session.stdin().flush();
            }
            case ExecChannels.RESIZE ->
                    resize(Arrays.copyOfRange(data.array(), start, start + data.remaining()));
            case ExecChannels.CLOSE -> {
                if (data.remaining() == 1 && data.get() == ExecChannels.STDIN) {
                    session.closeStdin();
                }
            }
            default -> LOG.debug("frame on channel {} ignored", channel);
        }
    }

    /**
     * Parses a terminal size. Avoids fabric8's YAML parser, where aliases could exhaust the heap.
     */
    static Map<?, ?> size(byte[] json) {
        return JsonMapper.shared().readValue(json, Map.class);
    }

    private void resize(byte[] json) {
        var size = size(json);
        if (size.get("Width") instanceof Number width
                && size.get("Height") instanceof Number height) {
            session.resize(width.intValue(), height.intValue());
        }
    }

    /**
     * Closes the session after the client has disconnected. Ansible disconnects right after its
     * last byte, and a runtime may drop what it has queued for a closed connection, so input ends
     * first.
     */
    public void close() {
        if (!hasInput || ended.getCount() == 0) {
            session.close();
            return;
        }
        try {
            threads.execute(session::closeStdin); // blocks if the command does not read
            threads.execute(this::closeAfterExit);
        } catch (RejectedExecutionException stopping) {
            session.close();
        }
    }

    private void closeAfterExit() {
        try (session) {
            var unused = ended.await(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Terminates the command if it is still running. */
    public void hangUp() {
        session.close();
        session.hangUp();
    }
}
