package dev.kaptan.service.http;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;

import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A Jetty connector that closes all connections when it stops. Jetty itself leaks connections
 * accepted during shutdown, and their clients would hang for as long as the process runs.
 */
public final class CloseAllOnStopConnector extends ServerConnector {

    /** Accepted connections for which Jetty has not yet created an endpoint. */
    private final Set<Socket> pendingSockets = ConcurrentHashMap.newKeySet();

    public CloseAllOnStopConnector(Server server, ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
    }

    /** Returns whether any client connection is open or being accepted. */
    public boolean hasClients() {
        return !pendingSockets.isEmpty() || !getConnectedEndPoints().isEmpty();
    }

    @Override
    public void close() {
        getBeans(SecondaryAddressListener.class).forEach(SecondaryAddressListener::close);
        super.close();
    }

    /**
     * Accepts a connection. Throws if the connector is closed, because Jetty would otherwise retry
     * in a busy loop.
     */
    @Override
    public void accept(int acceptor) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        super.accept(acceptor);
    }

    /**
     * Does nothing, because {@link #close} has already unblocked the acceptor thread. An interrupt
     * in the middle of the JDK's accept call could leak the accepted connection.
     */
    @Override
    protected void interruptAcceptors() {}

    @Override
    protected SocketChannelEndPoint newEndPoint(
            SocketChannel channel, ManagedSelector selector, SelectionKey key) throws IOException {
        return ConnectionLimits.newEndPoint(this, channel, selector, key);
    }

    @Override
    protected void configure(Socket client) {
        super.configure(client);
        pendingSockets.removeIf(Socket::isClosed);
        pendingSockets.add(client);
        if (!isRunning()) {
            closeAll();
        }
    }

    @Override
    protected void onEndPointOpened(EndPoint client) {
        super.onEndPointOpened(client);
        if (client.getTransport() instanceof SocketChannel channel) {
            pendingSockets.remove(channel.socket());
        }
        if (!isRunning()) {
            client.close();
        }
    }

    @Override
    protected void doStop() throws Exception {
        try {
            super.doStop();
        } finally {
            closeAll();
        }
    }

    private void closeAll() {
        pendingSockets.forEach(IO::close);
        pendingSockets.clear();
        getConnectedEndPoints().forEach(EndPoint::close);
    }
}
