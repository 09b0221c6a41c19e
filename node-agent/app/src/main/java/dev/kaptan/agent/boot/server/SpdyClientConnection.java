package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.remotecommand.ClientStreamHandler;
import dev.kaptan.runtime.adapter.BoundedPipe;
import dev.kaptan.runtime.spdy.SpdySession;
import dev.kaptan.service.proxy.TunnelConnection;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * One client whose connection was upgraded to SPDY/3.1. Pings find out whether it is still there, as those of {@link WebSocketSender} do.
 */
final class SpdyClientConnection implements TunnelConnection.Backend {

    private static final Logger LOG = LoggerFactory.getLogger(SpdyClientConnection.class);
    private static final int SECONDS_BETWEEN_PINGS = 30;
    private static final int SECONDS_TO_LEAVE = 10;

    private final ExecutorService threads;
    private final BoundedPipe answers = new BoundedPipe();
    private final CountDownLatch left = new CountDownLatch(1);
    private final SpdySession frames = new SpdySession(answers::write);
    private final ClientStreamHandler streams;

    /** Serves what the client asks for. */
    @FunctionalInterface
    interface StreamsFactory {

        /**
         * @param frames to the client
         * @param ended to be run once the client has been sent everything
         */
        ClientStreamHandler begin(SpdySession frames, Runnable ended);
    }

    SpdyClientConnection(StreamsFactory service, ExecutorService threads) {
        this.threads = threads;
        this.streams = service.begin(frames, this::dismiss);
    }

    /**
     * Lets the client read to the end and leave first: to close a connection on which something
     * unread lies breaks what is on its way to the client, too.
     */
    private void dismiss() {
        threads.execute(() -> {
            try {
                if (!left.await(SECONDS_TO_LEAVE, TimeUnit.SECONDS)) {
                    LOG.debug("a client has all answers and stays: closing its connection");
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            answers.end();
        });
    }

    private void ping() {
        try {
            while (!left.await(SECONDS_BETWEEN_PINGS, TimeUnit.SECONDS)) {
                frames.ping();
            }
        } catch (IOException gone) {
            LOG.debug("The client left: {}", gone.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public InputStream in() {
        return answers.input();
    }

    @Override
    public OutputStream out() {
        threads.execute(this::ping);
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    streams.received(ByteBuffer.wrap(bytes, offset, length));
                } catch (RuntimeException e) {
                    throw new IOException("cannot serve what the client sent", e);
                }
            }
        };
    }

    @Override
    public void end() {
        left.countDown();
        try (var unsent = answers.input()) {
            threads.execute(streams::close);
        } catch (IOException e) {
            throw new IllegalStateException("a pipe in memory can be closed", e);
        }
    }
}
