package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Rules that choose one of a number of endpoints. All Services with as many endpoints share them,
 * so that the number of chains does not grow with that of Services.
 *
 * @param purpose which senders see their own address kept, and which endpoints they get
 * @param side what the Service is addressed by
 * @param slots among which a connection is dealt
 * @param affinity seconds for which a client keeps its endpoint; 0 if it does not
 */
record ServiceChain(TrafficKind purpose, FrontendType side, int slots, int affinity) implements NftChain {

    enum TrafficKind {
        /** A Service's own address: only Pods keep their address. */
        CLUSTER,
        /** The same under {@code internalTrafficPolicy: Local}. */
        CLUSTER_LOCAL,
        /** An address for the world outside: every sender is masqueraded. */
        EXTERNAL,
        /** The same under {@code externalTrafficPolicy: Local}, which binds outsiders alone. */
        PRESERVING,
        /** What outsiders get then: endpoints of this host, which see the client's address. */
        OUTSIDE
    }

    /** Packets are found by their destination's address and port, or by the port of a node. */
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

        /** What finds a Service, whatever its protocol. */
        String key() {
            return address + "ip protocol . th dport";
        }

        String key(String protocol) {
            return address + protocol + " dport";
        }
    }

    static final List<String> PROTOCOLS = List.of("tcp", "udp", "sctp");

    /** Marks packets to be masqueraded on their way out; kube-proxy uses 0x4000 for that. */
    static final String MARK = "meta mark set meta mark or 0x1000";

    /** The map from an external address, with protocol and port, to the Service's own address. */
    static final String ALIASES = "aliases";

    /** Makes the following lookups find the endpoints that all addresses of a Service share. */
    private static final String TO_CLUSTER_ADDRESS =
            "ip daddr set %s map @%s".formatted(FrontendType.ADDRESS.key(), ALIASES);

    @Override
    public String name() {
        return side.set("%s_%d%s")
                .formatted(
                        purpose.name().toLowerCase(Locale.ROOT),
                        slots,
                        affinity == 0 ? "" : "_" + affinity);
    }

    @Override
    public int rank() {
        return 1;
    }

    /** The chain that chooses for it; only those with affinity have one. */
    SessionAffinityChain sticky() {
        return new SessionAffinityChain(side, isLocal(), slots, affinity);
    }

    private boolean isLocal() {
        return purpose == TrafficKind.OUTSIDE || purpose == TrafficKind.CLUSTER_LOCAL;
    }

    /** The map that has the endpoint of each slot; each protocol has its own. */
    String endpoints(String protocol) {
        var where = isLocal() ? "_local_endpoints" : "_endpoints";
        return side.set(protocol + where);
    }

    @Override
    public List<String> rules() {
        return isAlias() ? rules(TO_CLUSTER_ADDRESS, choice()) : choice();
    }

    /**
     * Whether its packets go to a further address of a Service, which has no endpoints of its own.
     */
    boolean isAlias() {
        return side == FrontendType.ADDRESS
                && (purpose == TrafficKind.EXTERNAL || purpose == TrafficKind.PRESERVING);
    }

    private List<String> choice() {
        return switch (purpose) {
            case CLUSTER, CLUSTER_LOCAL -> rules("ip saddr != @pods " + MARK, choose(""));
            case EXTERNAL -> rules(MARK, choose(""));
            case PRESERVING ->
                    Stream.of(
                                    choose("ip saddr @pods "),
                                    List.of("fib saddr type local " + MARK),
                                    choose("fib saddr type local "),
                                    List.of(side.key() + " vmap @" + side.set("outside")))
                            .flatMap(List::stream)
                            .toList();
            case OUTSIDE -> choose("");
        };
    }

    private static List<String> rules(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private List<String> choose(String condition) {
        if (affinity > 0) {
            return List.of(condition + "goto " + sticky().name());
        }
        return PROTOCOLS.stream()
                .map(protocol ->
                        "%sdnat ip to %s . numgen random mod %d map @%s"
                                .formatted(
                                        condition, side.key(protocol), slots, endpoints(protocol)))
                .toList();
    }
}
