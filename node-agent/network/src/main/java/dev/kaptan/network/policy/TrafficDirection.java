package dev.kaptan.network.policy;

import java.util.Locale;

/** The direction of traffic relative to the Pod that a policy selects. */
enum TrafficDirection {
    INGRESS("ip saddr"),
    EGRESS("ip daddr");

    private final String peer;

    TrafficDirection(String peer) {
        this.peer = peer;
    }

    /**
     * Returns the name of this direction's nftables map from Pod address to policy chain. The chain
     * names start with it too.
     */
    String map() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the nftables expression for the peer's address. */
    String peer() {
        return peer;
    }
}
