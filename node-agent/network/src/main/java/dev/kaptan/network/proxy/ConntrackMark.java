package dev.kaptan.network.proxy;

/**
 * The conntrack mark of UDP flows to an endpoint. The mark is the {@link IpAddresses#id} of its
 * address, so one netlink call can delete all flows to a removed endpoint.
 */
final class ConntrackMark {

    /**
     * The placeholder address that marks UDP flows to an unused node port. These flows are deleted
     * when a Service takes the port, because they would otherwise bypass the Service.
     */
    static final String NO_ENDPOINT = "255.255.255.255";

    private ConntrackMark() {}

    /** Returns the mark in nftables syntax. */
    static String of(String address) {
        return "0x%08x".formatted(IpAddresses.id(address));
    }
}
