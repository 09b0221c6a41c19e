package dev.kaptan.network.policy;

import java.util.Locale;

/** The way of a packet as the judged Pod sees it. */
enum Direction {
    ARRIVING("ip saddr"),
    LEAVING("ip daddr");

    private final String peer;

    Direction(String peer) {
        this.peer = peer;
    }

    /** The map that leads from a Pod's address to its rules; also the prefix of their chains. */
    String map() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What is compared with the address at the other end. */
    String peer() {
        return peer;
    }
}
