package dev.kaptan.service.http;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Listens on an address, and passes the connections to a Jetty connector. */
public final class SocketAcceptor implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SocketAcceptor.class);
    static final int BACKLOG = 1024;

    /** The delay after a failed accept. Prevents a busy loop when file descriptors run out. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(10);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final ServerSocketChannel channel;

    private final Thread accepting;

    private SocketAcceptor(
            ServerSocketChannel channel, int port, Supplier<ServerConnector> connector) {
        this.channel = channel;
        this.accepting =
                BlockingIoThreads.builder()
                        .name("accept-" + port)
                        .unstarted(() -> accept(connector));
    }

    /**
     * Binds the address and returns.
     *
     * @param connector called for each connection; may block while it starts the server
     */
    public static SocketAcceptor open(
            InetSocketAddress address, Supplier<ServerConnector> connector) throws IOException {
        var channel = ServerSocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, BACKLOG);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        var acceptor = new SocketAcceptor(channel, address.getPort(), connector);
        acceptor.accepting.start();
        return acceptor;
    }

    private void accept(Supplier<ServerConnector> connector) {
        while (channel.isOpen()) {
            SocketChannel client = null;
            try {
                client = channel.accept();
                client.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
                connector.get().getSelectorManager().accept(client);
            } catch (IOException | RuntimeException e) {
                LOG.debug("Failed to accept a connection at {}: {}", channel, e.toString());
                IO.close(client);
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    /** Stops accepting connections. Existing connections stay open. */
    @Override
    public void close() {
        IO.close(channel);
        try {
            accepting.join(CLOSE_TIMEOUT); // the port stays open until accept() returns
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
