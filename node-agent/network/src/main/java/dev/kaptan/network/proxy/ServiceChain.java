package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An nftables chain that picks one of N endpoints. Services with the same endpoint count share it,
 * so the number of chains does not grow with the number of Services.
 *
 * @param kind determines which clients keep their source address and which endpoints they get
 * @param frontendType how the Service is addressed
 * @param slots the number of endpoints to choose from
 * @param affinity the session affinity timeout in seconds, or 0 for none
 * @param alias whether it serves an external or load balancer IP with the endpoint entries of the
 *     cluster IP
 */
record ServiceChain(
        IpFamily family,
        TrafficKind kind,
        FrontendType frontendType,
        int slots,
        int affinity,
        boolean alias)
        implements NftChain {

    enum TrafficKind {
        /** Traffic to a cluster IP. Clients other than Pods are masqueraded. */
        CLUSTER,
        /** Traffic to a cluster IP with {@code internalTrafficPolicy: Local}. */
        CLUSTER_LOCAL,
        /** Traffic to an external address of the Service. All clients are masqueraded. */
        EXTERNAL,
        /**
         * Traffic to an external address with {@code externalTrafficPolicy: Local}. Clients outside
         * the cluster are passed on to the {@link #OUTSIDE} chain.
         */
        PRESERVING,
        /**
         * Traffic from outside the cluster with {@code externalTrafficPolicy: Local}. It goes to
         * local endpoints and keeps its source address.
         */
        OUTSIDE
    }

    /** How packets are matched to a Service: by destination address and port, or by node port. */
    enum FrontendType {
        ADDRESS("", "ip daddr . "),
        NODE_PORT("node_port_", "");

        private final String prefix;
        private final String address;

        FrontendType(String prefix, String address) {
            this.prefix = prefix;
            this.address = address;
        }

        String set(String name) {
            return prefix + name;
        }

        /**
         * Returns the nftables expression that looks up a packet's Service port, for any protocol.
         */
        String key() {
            return address + "ip protocol . th dport";
        }

        String key(String protocol) {
            return address + protocol + " dport";
        }
    }

    static final List<String> PROTOCOLS = List.of("tcp", "udp", "sctp");

    /** Marks packets for masquerading on the way out. kube-proxy uses 0x4000 for this. */
    static final String MARK = "meta mark set meta mark or 0x1000";

    /** The map from an external address, protocol and port to the Service's cluster IP. */
    static final String ALIASES = "aliases";

    /**
     * Rewrites the destination to the cluster IP, so that all addresses of a Service share its
     * endpoint maps.
     */
    private static final String TO_CLUSTER_ADDRESS =
            "ip daddr set %s map @%s".formatted(FrontendType.ADDRESS.key(), ALIASES);

    @Override
    public String name() {
        return frontendType
                .set("%s_%d%s")
                .formatted(
                        kind.name().toLowerCase(Locale.ROOT),
                        slots,
                        affinity == 0 ? "" : "_" + affinity);
    }

    @Override
    public int rank() {
        return 1;
    }

    /** Returns the chain that selects the endpoint when session affinity is enabled. */
    SessionAffinityChain sticky() {
        return new SessionAffinityChain(family, frontendType, isLocal(), slots, affinity);
    }

    private boolean isLocal() {
        return kind == TrafficKind.OUTSIDE || kind == TrafficKind.CLUSTER_LOCAL;
    }

    /**
     * Returns the name of the protocol's nftables map from Service port and endpoint index to
     * endpoint.
     */
    String endpoints(String protocol) {
        var where = isLocal() ? "_local_endpoints" : "_endpoints";
        return frontendType.set(protocol + where);
    }

    @Override
    public List<String> rules() {
        return alias ? rules(TO_CLUSTER_ADDRESS, selectionRules()) : selectionRules();
    }

    private List<String> selectionRules() {
        return switch (kind) {
            case CLUSTER, CLUSTER_LOCAL -> rules("ip saddr != @pods " + MARK, dnatRules(""));
            case EXTERNAL -> rules(MARK, dnatRules(""));
            case PRESERVING ->
                    Stream.of(
                                    dnatRules("ip saddr @pods "),
                                    List.of("fib saddr type local " + MARK),
                                    dnatRules("fib saddr type local "),
                                    List.of(
                                            frontendType.key()
                                                    + " vmap @"
                                                    + frontendType.set("outside")))
                            .flatMap(List::stream)
                            .toList();
            case OUTSIDE -> dnatRules("");
        };
    }

    private static List<String> rules(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private List<String> dnatRules(String condition) {
        if (affinity > 0) {
            return List.of(condition + "goto " + sticky().name());
        }
        return PROTOCOLS.stream()
                .map(protocol ->
                        "%sdnat ip to %s . numgen random mod %d map @%s"
                                .formatted(
                                        condition,
                                        frontendType.key(protocol),
                                        slots,
                                        endpoints(protocol)))
                .toList();
    }
}
