package dev.kaptan.network.proxy;

import java.util.List;
import java.util.stream.Stream;

/**
 * An endpoint of a Service.
 *
 * @param address its address in canonical form
 * @param ready whether it accepts new connections
 * @param draining whether it is terminating but still serving; used if no endpoint is ready
 *     (KEP-1669)
 * @param local whether it runs on this host
 * @param preferred whether topology hints prefer it for this host while it is ready
 */
record ProxyEndpoint(
        String address,
        int port,
        boolean ready,
        boolean draining,
        boolean local,
        boolean preferred) {

    ProxyEndpoint at(int otherPort) {
        return new ProxyEndpoint(address, otherPort, ready, draining, local, preferred);
    }

    /** Returns the address and port in nftables syntax. */
    String target() {
        return address + " . " + port;
    }

    /**
     * Returns the endpoints that get new connections: the ready ones, or else the draining ones.
     */
    static List<ProxyEndpoint> usable(Stream<ProxyEndpoint> endpoints) {
        var all = endpoints.toList();
        var ready = all.stream().filter(ProxyEndpoint::ready).toList();
        return ready.isEmpty() ? all.stream().filter(ProxyEndpoint::draining).toList() : ready;
    }
}
