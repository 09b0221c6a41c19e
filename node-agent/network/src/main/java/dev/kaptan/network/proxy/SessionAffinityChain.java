package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.ServiceChain.FrontendType;

import java.util.List;

/**
 * The nftables chain for session affinity. It sends a client to its previous endpoint, and picks a
 * new one if the client is new, its entry has expired or the endpoint was removed. Each connection
 * renews the timeout. Services with the same endpoint count and timeout share the chain.
 *
 * <p>The map {@value #CLIENTS} stores the endpoint of each client and Service port. nftables rules
 * have no variables, so the chain temporarily stores the Service port in the conntrack mark and the
 * endpoint in the packet priority.
 *
 * @param frontendType how the Service is addressed
 * @param local whether to choose only local endpoints
 * @param endpoints the number of endpoints
 * @param seconds the affinity timeout after a client's last connection
 */
record SessionAffinityChain(
        IpFamily family, FrontendType frontendType, boolean local, int endpoints, int seconds)
        implements NftChain {

    /**
     * The name of the nftables map that stores each client's endpoint. Its entries survive table
     * rewrites.
     */
    static final String CLIENTS = "clients";

    /**
     * Returns the type of {@value #CLIENTS}. An IPv6 client is stored as a hash of its address.
     * Clients with the same hash share an endpoint.
     */
    static String clientsType(IpFamily family) {
        return family.select(
                "type ipv4_addr . inet_proto . mark : classid",
                "typeof numgen random mod 2 . meta l4proto . ct mark : meta priority");
    }

    @Override
    public String name() {
        return frontendType
                .set("%ssticky_%d_%d")
                .formatted(local ? "local_" : "", endpoints, seconds);
    }

    @Override
    public int rank() {
        return 0;
    }

    /** Returns the name of the map from a Service address and port to its {@link #portMark}. */
    static String ports(FrontendType frontendType) {
        return frontendType.set("sticky_ports");
    }

    /** Returns the name of the map from a randomly chosen endpoint index to an endpoint ID. */
    static String choices(FrontendType frontendType, boolean local) {
        return frontendType.set(local ? "local_choices" : "choices");
    }

    /** Returns the name of the map from an endpoint ID to its address and port. */
    static String known(FrontendType frontendType, boolean local) {
        return frontendType.set(local ? "local_known" : "known");
    }

    /**
     * Returns the conntrack mark that identifies a Service port in affinity entries. Marks can
     * collide only if the Service CIDR is larger than a /16 or /112. Colliding Services overwrite
     * each other's entry for a client.
     */
    static String portMark(String clusterAddress, int port) {
        return "0x%08x".formatted(Integer.rotateLeft(IpAddresses.id(clusterAddress), 16) ^ port);
    }

    /** Returns an endpoint's ID, formatted as an nftables priority. */
    static String endpointPriority(ProxyEndpoint endpoint) {
        return priority(IpAddresses.id(endpoint.address()) ^ endpoint.port() * 0x9e3779b1);
    }

    static String priority(int number) {
        return "%x:%x".formatted(number >>> 16, number & 0xffff);
    }

    @Override
    public List<String> rules() {
        var client =
                family.select("ip saddr", "jhash ip6 saddr mod 4294967295 seed 1")
                        + " . ip protocol . ct mark";
        var carryPort = "ct mark set %s map @%s".formatted(frontendType.key(), ports(frontendType));
        var remember =
                "update @%s { %s timeout %ds : meta priority }".formatted(CLIENTS, client, seconds);
        var lead =
                "meta l4proto { tcp, udp, sctp } dnat ip to %s . meta priority map @%s"
                        .formatted(frontendType.key(), known(frontendType, local));
        return List.of(
                carryPort,
                "meta priority set %s map @%s %s".formatted(client, CLIENTS, remember),
                "ct mark set 0",
                lead,
                "ct mark set numgen random mod " + endpoints,
                "meta priority set %s . ct mark map @%s"
                        .formatted(frontendType.key(), choices(frontendType, local)),
                carryPort,
                "delete @%s { %s : meta priority }".formatted(CLIENTS, client),
                remember,
                "ct mark set 0",
                lead);
    }
}
