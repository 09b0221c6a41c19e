package dev.kaptan.network.proxy;

import dev.kaptan.network.proxy.ServiceChain.FrontendType;

import java.util.List;

/**
 * Rules that lead a client to the endpoint that it met before, and choose one for a client that is
 * new, was away for too long, or whose endpoint is gone. Each connection renews the time. A Service
 * shares them with all others that have as many endpoints and the same time-out.
 *
 * <p>The kernel remembers clients in one map, {@value #CLIENTS}, from the client and the Service's
 * port to an endpoint. A rule can only look up what a packet carries, so that the connection's mark
 * carries the Service's port for the length of the chain, and the packet's priority the endpoint.
 *
 * @param side what the Service is addressed by
 * @param local chooses among endpoints of this host alone
 * @param endpoints their number
 * @param seconds for which a client keeps its endpoint after its last connection
 */
record SessionAffinityChain(FrontendType side, boolean local, int endpoints, int seconds) implements NftChain {

    /** The map of clients, which outlives the rules. */
    static final String CLIENTS = "clients";

    private static final String CLIENT = "ip saddr . ip protocol . ct mark";

    @Override
    public String name() {
        return side.set("%ssticky_%d_%d").formatted(local ? "local_" : "", endpoints, seconds);
    }

    @Override
    public int rank() {
        return 0;
    }

    /** The map from the Service's address to what stands for its port, whatever the address. */
    static String ports(FrontendType side) {
        return side.set("sticky_ports");
    }

    /** The map from a number to what stands for an endpoint. */
    static String choices(FrontendType side, boolean local) {
        return side.set(local ? "local_choices" : "choices");
    }

    /** The map from what stands for an endpoint to its address and port. */
    static String known(FrontendType side, boolean local) {
        return side.set(local ? "local_known" : "known");
    }

    /**
     * Stands for a port of a Service among the clients that the kernel remembers. Two ports of one
     * range of 65,536 addresses never share it. Others may, and then the latter Service that a
     * client calls makes it forget the former.
     */
    static String portMark(String clusterAddress, int port) {
        return "0x%08x".formatted(Integer.rotateLeft(Ipv4Addresses.number(clusterAddress), 16) ^ port);
    }

    /** Stands for an endpoint, in nftables' form of a priority. */
    static String endpointPriority(ProxyEndpoint endpoint) {
        return priority(Ipv4Addresses.number(endpoint.address()) ^ endpoint.port() * 0x9e3779b1);
    }

    static String priority(int number) {
        return "%x:%x".formatted(number >>> 16, number & 0xffff);
    }

    @Override
    public List<String> rules() {
        var carryPort = "ct mark set %s map @%s".formatted(side.key(), ports(side));
        var remember =
                "update @%s { %s timeout %ds : meta priority }".formatted(CLIENTS, CLIENT, seconds);
        var lead =
                "meta l4proto { tcp, udp, sctp } dnat ip to %s . meta priority map @%s"
                        .formatted(side.key(), known(side, local));
        return List.of(
                carryPort,
                "meta priority set %s map @%s %s".formatted(CLIENT, CLIENTS, remember),
                "ct mark set 0",
                lead,
                "ct mark set numgen random mod " + endpoints,
                "meta priority set %s . ct mark map @%s"
                        .formatted(side.key(), choices(side, local)),
                carryPort,
                "delete @%s { %s : meta priority }".formatted(CLIENTS, CLIENT),
                remember,
                "ct mark set 0",
                lead);
    }
}
