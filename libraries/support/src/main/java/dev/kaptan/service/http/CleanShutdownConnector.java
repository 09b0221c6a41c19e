package dev.kaptan.service.http;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;

import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A connector that leaves no connection open when it has stopped. Jetty forgets those that come in
 * that moment. While its process lives on, their clients would wait for ever.
 */
public final class CleanShutdownConnector extends ServerConnector {

    /** Accepted connections of which Jetty has no end point yet. */
    private final Set<Socket> arriving = ConcurrentHashMap.newKeySet();

    public CleanShutdownConnector(Server server, ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
    }

    /** Whether connections are open, or about to be. */
    public boolean hasClients() {
        return !arriving.isEmpty() || !getConnectedEndPoints().isEmpty();
    }

    @Override
    public void close() {
        getBeans(SecondaryAddressListener.class).forEach(SecondaryAddressListener::close);
        super.close();
    }

    /** A closed connector ends its thread; Jetty's would try again without a pause. */
    @Override
    public void accept(int acceptor) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        super.accept(acceptor);
    }

    /**
     * Does nothing: {@link #close} has ended the thread's wait. An interrupt could hit it when the
     * JDK has taken a connection and not yet returned it, and the JDK would lose the connection.
     */
    @Override
    protected void interruptAcceptors() {}

    @Override
    protected void configure(Socket client) {
        super.configure(client);
        arriving.removeIf(Socket::isClosed);
        arriving.add(client);
        if (!isRunning()) {
            closeAll();
        }
    }

    @Override
    protected void onEndPointOpened(EndPoint client) {
        super.onEndPointOpened(client);
        if (client.getTransport() instanceof SocketChannel channel) {
            arriving.remove(channel.socket());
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
        arriving.forEach(IO::close);
        arriving.clear();
        getConnectedEndPoints().forEach(EndPoint::close);
    }
}
