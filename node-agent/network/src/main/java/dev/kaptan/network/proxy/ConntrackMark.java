package dev.kaptan.network.proxy;

/**
 * The conntrack mark of UDP flows to an endpoint. It is the endpoint's address, so one call deletes
 * all its flows when the endpoint is removed.
 */
final class ConntrackMark {

    /**
     * The pseudo endpoint that marks UDP flows to a node port without a Service. They are deleted
     * when a Service gets the port, because they would bypass it.
     */
    static final String NO_ENDPOINT = "255.255.255.255";

    private ConntrackMark() {}

    /** Returns the mark in nftables syntax. */
    static String of(String address) {
        return "0x%08x".formatted(Ipv4Addresses.number(address));
    }
}
