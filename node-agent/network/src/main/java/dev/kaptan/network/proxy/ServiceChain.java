package dev.kaptan.network.proxy;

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
 */
record ServiceChain(TrafficKind kind, FrontendType frontendType, int slots, int affinity)
        implements NftChain {

    enum TrafficKind {
        /** A cluster IP. Only Pods keep their source address. */
        CLUSTER,
        /** A cluster IP with {@code internalTrafficPolicy: Local}. */
        CLUSTER_LOCAL,
        /** An external address. All clients are masqueraded. */
        EXTERNAL,
        /**
         * An external address with {@code externalTrafficPolicy: Local}, which restricts only
         * external clients.
         */
        PRESERVING,
        /**
         * External clients under {@code externalTrafficPolicy: Local}. They get local endpoints and
         * keep their source address.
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

        /** Returns the lookup key for a Service, for any protocol. */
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
        return new SessionAffinityChain(frontendType, isLocal(), slots, affinity);
    }

    private boolean isLocal() {
        return kind == TrafficKind.OUTSIDE || kind == TrafficKind.CLUSTER_LOCAL;
    }

    /** Returns the name of the map from slot to endpoint. Each protocol has its own map. */
    String endpoints(String protocol) {
        var where = isLocal() ? "_local_endpoints" : "_endpoints";
        return frontendType.set(protocol + where);
    }

    @Override
    public List<String> rules() {
        return isAlias() ? rules(TO_CLUSTER_ADDRESS, selectionRules()) : selectionRules();
    }

    /**
     * Returns whether the chain serves an additional Service address, which has no endpoint entries
     * of its own.
     */
    boolean isAlias() {
        return frontendType == FrontendType.ADDRESS
                && (kind == TrafficKind.EXTERNAL || kind == TrafficKind.PRESERVING);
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
