package dev.kaptan.service.http;

import dev.kaptan.service.RetryingSocketBinder;

import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;

/**
 * Makes a Jetty connector also accept connections on a second IP address, with the same port.
 * Listening starts as soon as the host has that address. The connector's protocols, limits and
 * shutdown apply to these connections.
 */
public final class SecondaryAddressListener extends AbstractLifeCycle {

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
                        new InetSocketAddress(host, connector.getLocalPort()),
                        address -> SocketAcceptor.open(address, () -> connector));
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
