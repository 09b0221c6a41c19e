package dev.kaptan.network.proxy;

import java.util.List;
import java.util.stream.Stream;

/**
 * An address that a Service leads to.
 *
 * @param address IPv4, in dotted decimals
 * @param ready takes new connections
 * @param draining terminates, but still answers: used where no endpoint is ready (KEP-1669)
 * @param local runs on this host
 * @param near preferred by this host while it is ready
 */
record ProxyEndpoint(
        String address, int port, boolean ready, boolean draining, boolean local, boolean near) {

    ProxyEndpoint at(int otherPort) {
        return new ProxyEndpoint(address, otherPort, ready, draining, local, near);
    }

    /** Address and port as nftables writes them. */
    String target() {
        return address + " . " + port;
    }

    /** The endpoints that get new connections: the ready ones, else those that drain. */
    static List<ProxyEndpoint> usable(Stream<ProxyEndpoint> endpoints) {
        var all = endpoints.toList();
        var ready = all.stream().filter(ProxyEndpoint::ready).toList();
        return ready.isEmpty() ? all.stream().filter(ProxyEndpoint::draining).toList() : ready;
    }
}
