package dev.kaptan.network.proxy;

/**
 * The conntrack mark of UDP flows to an endpoint. It is the endpoint's address, so one call deletes
 * all its flows when the endpoint is removed.
 */
final class ConntrackMark {

    /**
     * Marks flows to a local node port that no Service handled. While a client keeps sending, such
     * a flow would bypass a Service created later. Flows to other Service addresses are rejected,
     * which conntrack does not record.
     */
    static final String NO_ENDPOINT = "255.255.255.255";

    private ConntrackMark() {}

    /** Returns the mark in nftables syntax. */
    static String of(String address) {
        return "0x%08x".formatted(Ipv4Addresses.number(address));
    }
}
