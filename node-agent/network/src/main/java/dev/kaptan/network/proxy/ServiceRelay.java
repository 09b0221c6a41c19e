package dev.kaptan.network.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Serves the ports of Services with sockets, on a host without nftables. */
public interface ServiceRelay {
    /**
     * Where a port leads.
     *
     * @param sticky whether a client's address decides the endpoint
     */
    record Route(List<InetSocketAddress> endpoints, boolean sticky) {}

    /**
     * Starts relaying a port, and returns what stops it.
     *
     * @param route returns the current route; must be thread-safe
     * @param clients accepts the addresses that may connect
     * @throws IOException if the port is in use
     */
    Runnable open(
            InetSocketAddress address,
            boolean udp,
            Supplier<Route> route,
            Predicate<InetAddress> clients)
            throws IOException;
}
