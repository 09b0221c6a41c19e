package dev.kaptan.standalone.relay;

import dev.kaptan.linux.NamespaceSockets;

import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Semaphore;

/**
 * Forwards ports of one network namespace to addresses in another. Its ports share one limit on
 * connections and flows. It runs in the supervisor, so it uses only the JDK.
 */
public final class PortRelay {
    private static final int BACKLOG = 1024;
    private static final int CONNECT_MS = 10_000;

    private final NamespaceSockets listeners;
    private final NamespaceSockets targets;
    private final Semaphore budget;

    public PortRelay(NamespaceSockets listeners, NamespaceSockets targets, int maxConnections) {
        this.listeners = listeners;
        this.targets = targets;
        this.budget = new Semaphore(maxConnections);
    }

    /**
     * Starts forwarding a port. Closing the result frees it, and leaves TCP connections open.
     *
     * @param protocol {@code tcp} or {@code udp}, in any case
     * @throws java.net.BindException if the port is in use or privileged
     */
    public Closeable forward(String protocol, InetSocketAddress port, InetSocketAddress target)
            throws IOException {
        if (protocol.equalsIgnoreCase("udp")) {
            var socket = listeners.open(() -> DatagramChannel.open(family(port)));
            var flows =
                    new UdpFlows(
                            socket,
                            () -> targets.open(() -> DatagramChannel.open(family(target))),
                            target,
                            budget);
            return serve(socket, () -> socket.bind(port), flows::run);
        }
        var socket = listeners.open(() -> ServerSocketChannel.open(family(port)));
        return serve(socket, () -> socket.bind(port, BACKLOG), () -> accept(socket, target));
    }

    private static ProtocolFamily family(InetSocketAddress address) {
        return address.getAddress() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6;
    }

    private interface Binding {
        void bind() throws IOException;
    }

    private static Closeable serve(NetworkChannel socket, Binding binding, Runnable loop)
            throws IOException {
        try {
            binding.bind();
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        var thread = Thread.ofVirtual().name("relay").start(loop);
        return () -> {
            socket.close();
            RelayedConnection.join(thread); // the port stays open until its blocked call returns
        };
    }

    private void accept(ServerSocketChannel socket, InetSocketAddress target) {
        while (socket.isOpen()) {
            try {
                var client = socket.accept();
                if (budget.tryAcquire()) {
                    Thread.ofVirtual().name("relay-connect").start(() -> connect(client, target));
                } else {
                    RelayedConnection.reset(client.socket());
                }
            } catch (IOException closedOrOutOfDescriptors) {
                if (socket.isOpen()) {
                    RelayedConnection.backOff();
                }
            }
        }
    }

    private void connect(SocketChannel client, InetSocketAddress target) {
        SocketChannel server = null;
        try {
            server = targets.open(() -> SocketChannel.open(family(target)));
            client.setOption(StandardSocketOptions.TCP_NODELAY, true);
            server.setOption(StandardSocketOptions.TCP_NODELAY, true);
            server.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            server.socket().connect(target, CONNECT_MS);
            new RelayedConnection(client.socket(), server.socket()).run(budget::release);
        } catch (IOException refused) {
            RelayedConnection.reset(client.socket());
            if (server != null) {
                RelayedConnection.close(server);
            }
            budget.release();
        }
    }
}
