package dev.kaptan.testing;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A TCP proxy that simulates a long partition. The connections that a partition interrupts stay
 * open and silent after it has healed, as they do while TCP waits to retransmit.
 */
public final class PartitioningProxy implements Closeable {

    private final ServerSocket listener = new ServerSocket();
    private volatile InetSocketAddress target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** Odd during a partition. A connection works only in the period in which it was opened. */
    private final AtomicInteger period = new AtomicInteger();

    public PartitioningProxy(InetSocketAddress listen, InetSocketAddress target)
            throws IOException {
        this.target = target;
        listener.bind(listen);
        Thread.ofPlatform().daemon().start(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    public void partition() {
        period.updateAndGet(now -> now | 1);
    }

    public void heal() {
        period.updateAndGet(now -> now + now % 2);
    }

    /** Sends new connections elsewhere. */
    public void redirect(InetSocketAddress other) {
        target = other;
    }

    public void dropConnections() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException closedOrRefused) {
                // The loop ends once the listener is closed.
            }
        }
    }

    private void connect(Socket client) throws IOException {
        sockets.add(client);
        int opened = period.get();
        if (opened % 2 == 0) {
            var server = new Socket();
            sockets.add(server);
            try {
                server.connect(target);
            } catch (IOException e) {
                client.close();
                throw e;
            }
            Thread.ofPlatform().daemon().start(() -> copy(client, server, opened));
            Thread.ofPlatform().daemon().start(() -> copy(server, client, opened));
        }
    }

    private void copy(Socket from, Socket to, int opened) {
        var buffer = new byte[8192];
        try {
            try {
                to.setTcpNoDelay(true);
                int count;
                while ((count = from.getInputStream().read(buffer)) > 0 && period.get() == opened) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            } finally {
                if (period.get() == opened) {
                    to.close(); // also after a reset, or the other side would never learn of it
                    from.close();
                }
            }
        } catch (IOException closed) {
            // The other direction ends too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        dropConnections();
    }
}
