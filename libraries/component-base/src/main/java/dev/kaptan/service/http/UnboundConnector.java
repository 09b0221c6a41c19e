package dev.kaptan.service.http;

import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Collection;

/** A Jetty connector that opens no port, and serves the connections of a {@link SocketAcceptor}. */
public final class UnboundConnector extends ServerConnector {

    public UnboundConnector(Server server, Collection<ConnectionFactory> protocols) {
        super(server, 1, 1, protocols.toArray(ConnectionFactory[]::new));
        setAccepting(false);
    }

    @Override
    public void open() {}

    @Override
    protected SocketChannelEndPoint newEndPoint(
            SocketChannel channel, ManagedSelector selector, SelectionKey key) throws IOException {
        return ConnectionLimits.newEndPoint(this, channel, selector, key);
    }
}
