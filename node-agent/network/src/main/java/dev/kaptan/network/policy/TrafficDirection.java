package dev.kaptan.network.policy;

/** The direction of traffic relative to the Pod that a policy selects. */
enum TrafficDirection {
    INGRESS("arriving", "ip saddr"),
    EGRESS("leaving", "ip daddr");

    private final String map;
    private final String peer;

    TrafficDirection(String map, String peer) {
        this.map = map;
        this.peer = peer;
    }

    /**
     * Returns the name of this direction's nftables map from Pod address to policy chain. The chain
     * names start with it too.
     */
    String map() {
        return map;
    }

    /** Returns the nftables expression for the peer's address. */
    String peer() {
        return peer;
    }
}
