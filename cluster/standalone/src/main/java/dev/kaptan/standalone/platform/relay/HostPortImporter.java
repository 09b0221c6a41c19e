package dev.kaptan.standalone.platform.relay;

import dev.kaptan.helpers.net.SocketTable.Listener;
import dev.kaptan.linux.Rootless;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the host's servers appear on the network of a cluster without root. Those on its loopback
 * appear on the cluster's, so that registries, proxies, webhooks and DNS stubs work as they do for
 * root. Those on all addresses also appear at {@link Rootless#HOST_ADDRESS}. Not thread-safe.
 */
public final class HostPortImporter {

    /** Any user of the host can add servers, and each import takes a socket. */
    static final int MAX_IMPORTS = 1024;

    private static final InetAddress IPV4 = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");
    private static final InetAddress FOR_PODS = InetAddress.ofLiteral(Rootless.HOST_ADDRESS);

    /** Where Pods come from if the host has only loopback. Servers often trust 127.0.0.1. */
    private static final InetAddress OFFLINE_SOURCE = InetAddress.ofLiteral("127.0.78.2");

    /**
     * A port of the cluster that leads to the same port of the host.
     *
     * @param source null for the kernel's choice
     */
    record Import(Listener inCluster, InetAddress target, @Nullable InetAddress source) {

        InetSocketAddress at(InetAddress address) {
            return new InetSocketAddress(address, inCluster.port());
        }
    }

    private final PortRelay relay;
    private final Map<Import, Closeable> open = new HashMap<>();

    /**
     * @param relay listens in the cluster, and connects on the host
     */
    public HostPortImporter(PortRelay relay) {
        this.relay = relay;
    }

    /**
     * Imports these servers of the host, and no others.
     *
     * @param hostAddress an IPv4 address of the host other than loopback, or null if it has none
     */
    public void sync(Collection<Listener> servers, @Nullable InetAddress hostAddress) {
        var desired = plan(servers, hostAddress, open.keySet());
        open.forEach((each, port) -> {
            if (!desired.contains(each)) {
                RelayedConnection.close(port);
            }
        });
        open.keySet().retainAll(desired);
        desired.stream().filter(each -> !open.containsKey(each)).forEach(this::start);
    }

    private void start(Import each) {
        var port = each.inCluster();
        try {
            open.put(
                    each,
                    relay.forward(
                            port.protocol(),
                            each.at(port.address()),
                            each.at(each.target()),
                            each.source(),
                            _ -> true));
        } catch (IOException taken) {
            // The cluster uses this port itself. A later sync tries again.
        }
    }

    /** Above the limit, current imports come first, and then the lowest ports. */
    static Set<Import> plan(
            Collection<Listener> servers, @Nullable InetAddress hostAddress, Set<Import> current) {
        return servers.stream()
                .flatMap(server -> importsOf(server, hostAddress))
                .distinct()
                .sorted(
                        Comparator.comparing((Import each) -> !current.contains(each))
                                .thenComparing(each -> each.inCluster().port()))
                .limit(MAX_IMPORTS)
                .collect(Collectors.toSet());
    }

    /** Never listens on a wildcard address, where Pods would pass for local clients of the host. */
    private static Stream<Import> importsOf(Listener server, @Nullable InetAddress hostAddress) {
        var onLoopback =
                loopbackOf(server.address())
                        .map(address -> new Import(at(server, address), address, null));
        if (!server.address().isAnyLocalAddress()) {
            return onLoopback;
        }
        var forPods =
                hostAddress == null
                        ? new Import(at(server, FOR_PODS), IPV4, OFFLINE_SOURCE)
                        : new Import(at(server, FOR_PODS), hostAddress, null);
        return Stream.concat(onLoopback, Stream.of(forPods));
    }

    private static Listener at(Listener server, InetAddress address) {
        return new Listener(server.protocol(), address, server.port());
    }

    private static Stream<InetAddress> loopbackOf(InetAddress bound) {
        if (bound.isAnyLocalAddress()) {
            return bound instanceof Inet6Address ? Stream.of(IPV4, IPV6) : Stream.of(IPV4);
        }
        return Stream.of(bound).filter(InetAddress::isLoopbackAddress);
    }
}
