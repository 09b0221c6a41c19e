package dev.kaptan.standalone.relay;

import dev.kaptan.linux.SocketTable.Listener;

import java.io.Closeable;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the servers on the host's loopback appear on the loopback of a cluster without root. Its
 * registries, proxies, webhooks and DNS stubs then work as they do for root. Not thread-safe.
 */
public final class HostPortImporter {
    private static final InetAddress IPV4 = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");

    private final PortRelay relay;
    private final Map<Listener, Closeable> open = new HashMap<>();

    /**
     * @param relay listens in the cluster, and connects on the host
     */
    public HostPortImporter(PortRelay relay) {
        this.relay = relay;
    }

    /** Imports these servers of the host, and no others. */
    public void sync(Collection<Listener> servers) {
        var desired = onLoopback(servers);
        open.forEach((server, port) -> {
            if (!desired.contains(server)) {
                RelayedConnection.close(port);
            }
        });
        open.keySet().retainAll(desired);
        for (var server : desired) {
            var address = new InetSocketAddress(server.address(), server.port());
            try {
                if (!open.containsKey(server)) {
                    open.put(server, relay.forward(server.protocol(), address, address));
                }
            } catch (IOException taken) {
                // The cluster uses this port itself. A later sync tries again.
            }
        }
    }

    /** Never returns a wildcard address, where Pods would pass for local clients of the host. */
    static Set<Listener> onLoopback(Collection<Listener> servers) {
        return servers.stream()
                .flatMap(server ->
                        loopbackOf(server.address())
                                .map(address ->
                                        new Listener(server.protocol(), address, server.port())))
                .collect(Collectors.toSet());
    }

    private static Stream<InetAddress> loopbackOf(InetAddress bound) {
        if (bound.isAnyLocalAddress()) {
            return bound instanceof Inet6Address ? Stream.of(IPV4, IPV6) : Stream.of(IPV4);
        }
        return Stream.of(bound).filter(InetAddress::isLoopbackAddress);
    }
}
