package dev.kaptan.agent.server;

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
 * The server side of a connection that was upgraded to SPDY/3.1. Pings detect a disconnected
 * client, as in {@link WebSocketConnection}.
 */
final class SpdyServerConnection implements TunnelConnection.Backend {

    private static final Logger LOG = LoggerFactory.getLogger(SpdyServerConnection.class);
    private static final int SECONDS_BETWEEN_PINGS = 30;
    private static final int LINGER_SECONDS = 10;

    private final ExecutorService threads;
    private final BoundedPipe responses = new BoundedPipe();
    private final CountDownLatch disconnected = new CountDownLatch(1);
    private final SpdySession frames = new SpdySession(responses::write);
    private final ClientStreamHandler streams;

    /** Creates the handler for the client's streams. */
    @FunctionalInterface
    interface StreamsFactory {

        /**
         * Creates the handler for one connection.
         *
         * @param frames writes frames to the client
         * @param ended the callback that the handler runs once it has sent everything
         */
        ClientStreamHandler begin(SpdySession frames, Runnable ended);
    }

    SpdyServerConnection(StreamsFactory streamsFactory, ExecutorService threads) {
        this.threads = threads;
        this.streams = streamsFactory.begin(frames, this::closeGracefully);
    }

    /**
     * Closes the connection after the client has disconnected or a timeout has passed. Closing it
     * earlier, with unread input, could discard data that the client has not received yet.
     */
    private void closeGracefully() {
        threads.execute(() -> {
            try {
                if (!disconnected.await(LINGER_SECONDS, TimeUnit.SECONDS)) {
                    LOG.debug(
                            "Closing the connection of a client that did not disconnect after the"
                                    + " last response");
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            responses.end();
        });
    }

    private void ping() {
        try {
            while (!disconnected.await(SECONDS_BETWEEN_PINGS, TimeUnit.SECONDS)) {
                frames.ping();
            }
        } catch (IOException gone) {
            LOG.debug("The client disconnected: {}", gone.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public InputStream in() {
        return responses.input();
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
                    throw new IOException("failed to process the client's data", e);
                }
            }
        };
    }

    @Override
    public void end() {
        disconnected.countDown();
        responses.closeReader();
        threads.execute(streams::close);
    }
}
