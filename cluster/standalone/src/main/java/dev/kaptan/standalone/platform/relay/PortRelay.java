package dev.kaptan.standalone.platform.relay;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.net.SocketTable;
import dev.kaptan.linux.NamespaceSockets;
import dev.kaptan.linux.NodeNamespace.SocketOpener;
import dev.kaptan.service.http.ConnectionBudget;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Forwards ports of one network namespace to addresses in another. Its ports share one budget of
 * connections and flows (ADR 114). It runs in the supervisor, so it uses no library.
 */
public final class PortRelay {
    private static final int BACKLOG = 1024;
    private static final int CONNECT_MS = 10_000;

    private final NamespaceSockets listeners;
    private final NamespaceSockets targets;
    private final ConnectionBudget budget;

    public PortRelay(
            NamespaceSockets listeners, NamespaceSockets targets, ConnectionBudget budget) {
        this.listeners = listeners;
        this.targets = targets;
        this.budget = budget;
    }

    /**
     * Returns keys under which all other users of a host count as one client, whatever addresses
     * and ports they use. The connections of the given user count for each port.
     */
    public static ConnectionBudget.ClientKeys byUser(SocketTable host, int uid) {
        try {
            var own = host.socketsOf(uid);
            return (local, remote) -> own.contains(remote) ? local : "other users";
        } catch (IOException unreadable) {
            return (local, _) -> local;
        }
    }

    /** Returns whether a client is in one of some CIDRs. None admits every client. */
    public static Predicate<InetAddress> admitting(List<String> sourceRanges) {
        var ranges =
                sourceRanges.stream()
                        .flatMap(each -> Stream.ofNullable(IpPrefix.parseLenient(each)))
                        .toList();
        return sourceRanges.isEmpty()
                ? _ -> true
                : client -> ranges.stream().anyMatch(range -> range.contains(IpAddress.of(client)));
    }

    /**
     * Starts forwarding a port. Closing the result frees it, and leaves TCP connections open.
     *
     * @param protocol {@code tcp} or {@code udp}, in any case
     * @param source the address to connect from; null for the kernel's choice
     * @param admits selects the clients. The others get a reset, or no response
     * @throws java.net.BindException if the port is in use or privileged
     */
    public Closeable forward(
            String protocol,
            InetSocketAddress port,
            InetSocketAddress target,
            @Nullable InetAddress source,
            Predicate<InetAddress> admits)
            throws IOException {
        if (protocol.equalsIgnoreCase("udp")) {
            var socket = listeners.open(() -> DatagramChannel.open(family(port)));
            var flows = new UdpFlows(socket, () -> connectUdp(target, source), budget, admits);
            return serve(socket, () -> socket.bind(port), flows::run);
        }
        var socket = listeners.open(() -> ServerSocketChannel.open(family(port)));
        return serve(
                socket,
                () -> socket.bind(port, BACKLOG),
                () -> accept(socket, target, source, admits));
    }

    private DatagramChannel connectUdp(InetSocketAddress target, @Nullable InetAddress source)
            throws IOException {
        var socket = open(() -> DatagramChannel.open(family(target)), source);
        bind(socket, () -> socket.connect(target));
        return socket;
    }

    private <T extends NetworkChannel> T open(SocketOpener<T> opener, @Nullable InetAddress source)
            throws IOException {
        var socket = targets.open(opener);
        if (source != null) {
            bind(socket, () -> socket.bind(new InetSocketAddress(source, 0)));
        }
        return socket;
    }

    private static ProtocolFamily family(InetSocketAddress address) {
        return address.getAddress() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6;
    }

    private interface Binding {
        void bind() throws IOException;
    }

    private static void bind(NetworkChannel socket, Binding binding) throws IOException {
        try {
            binding.bind();
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static Closeable serve(NetworkChannel socket, Binding binding, Runnable loop)
            throws IOException {
        bind(socket, binding);
        var thread = Thread.ofVirtual().name("relay").start(loop);
        return () -> {
            socket.close();
            RelayedConnection.join(thread); // the port stays open until its blocked call returns
        };
    }

    private void accept(
            ServerSocketChannel socket,
            InetSocketAddress target,
            @Nullable InetAddress source,
            Predicate<InetAddress> admits) {
        while (socket.isOpen()) {
            Socket client = null;
            try {
                client = socket.accept().socket();
                if (!admits.test(client.getInetAddress())) {
                    RelayedConnection.reset(client);
                    continue;
                }
                var upstream = open(() -> SocketChannel.open(family(target)), source).socket();
                var connection = new RelayedConnection(client, upstream);
                var account =
                        budget.open(
                                client.getLocalSocketAddress(),
                                client.getRemoteSocketAddress(),
                                ConnectionBudget.CONNECTION_BYTES,
                                connection::reset);
                Thread.ofVirtual()
                        .name("relay-connect")
                        .start(() -> connect(connection, target, account));
            } catch (IOException closedOrOutOfDescriptors) {
                if (client != null) {
                    RelayedConnection.reset(client);
                }
                if (socket.isOpen()) {
                    RelayedConnection.backOff();
                }
            }
        }
    }

    private static void connect(
            RelayedConnection connection,
            InetSocketAddress target,
            ConnectionBudget.Account account) {
        try {
            connection.client().setTcpNoDelay(true);
            connection.upstream().setTcpNoDelay(true);
            connection.upstream().setKeepAlive(true);
            connection.upstream().connect(target, CONNECT_MS);
            connection.run(account::close);
        } catch (IOException refused) {
            connection.reset();
            account.close();
        }
    }
}
