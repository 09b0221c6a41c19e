package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Map;

/**
 * A server of this host that stands in for the endpoints of a Service that has none.
 *
 * @param ports of the host's address on the Pod bridge, by the Service's ports
 * @param addresses of this host at which the Service answers as well
 */
public record HostServer(Map<Integer, Integer> ports, List<String> addresses) {

    static final HostServer NONE = new HostServer(Map.of(), List.of());

    public HostServer {
        ports = Map.copyOf(ports);
        addresses = List.copyOf(addresses);
    }
}
