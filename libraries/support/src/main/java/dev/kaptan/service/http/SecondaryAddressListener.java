package dev.kaptan.service.http;

import dev.kaptan.service.RetryingSocketBinder;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.jspecify.annotations.Nullable;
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

/**
 * Makes a Jetty connector also accept connections on a second IP address, with the same port.
 * Listening starts as soon as the host has that address. The connector's protocols, limits and
 * shutdown apply to these connections.
 */
public final class SecondaryAddressListener extends AbstractLifeCycle {

    private static final Logger LOG = LoggerFactory.getLogger(SecondaryAddressListener.class);

    private static final int BACKLOG = 1024;

    /** The delay after a failed accept. Prevents a busy loop when file descriptors run out. */
    private static final Duration ACCEPT_RETRY_DELAY = Duration.ofMillis(10);

    private final ServerConnector connector;
    private final String host;
    private volatile @Nullable RetryingSocketBinder bind;

    private SecondaryAddressListener(ServerConnector connector, String host) {
        this.connector = connector;
        this.host = host;
    }

    /**
     * Adds a listener that starts and stops with the connector.
     *
     * @param host an IP address
     */
    public static void add(ServerConnector connector, String host) {
        connector.addBean(new SecondaryAddressListener(connector, host));
    }

    @Override
    protected void doStart() {
        bind =
                RetryingSocketBinder.start(
                        new InetSocketAddress(host, connector.getLocalPort()), this::open);
    }

    private Closeable open(InetSocketAddress address) throws IOException {
        var channel = ServerSocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, BACKLOG);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        BlockingIoThreads.builder()
                .name("accept-" + address.getPort())
                .start(() -> accept(channel));
        return channel;
    }

    private void accept(ServerSocketChannel channel) {
        while (channel.isOpen()) {
            SocketChannel client = null;
            try {
                client = channel.accept();
                client.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
                connector.getSelectorManager().accept(client);
            } catch (IOException | RuntimeException e) {
                LOG.debug("Failed to accept a connection at {}: {}", host, e.toString());
                IO.close(client);
                LockSupport.parkNanos(ACCEPT_RETRY_DELAY.toNanos());
            }
        }
    }

    /** Stops accepting connections. Existing connections stay open. */
    void close() {
        var current = bind;
        if (current != null) {
            current.close();
        }
    }

    @Override
    protected void doStop() {
        close();
    }
}
