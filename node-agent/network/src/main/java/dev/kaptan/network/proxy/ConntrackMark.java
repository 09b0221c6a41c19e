package dev.kaptan.network.proxy;

/**
 * The connection mark of UDP flows that were led to an endpoint: its address, so that the kernel
 * forgets them in one call when the endpoint goes.
 */
final class ConntrackMark {

    /**
     * Stands for no endpoint: the mark of flows to node ports of this machine that no Service led.
     * They would keep a client from a Service that is made later, as long as it sends. (Such flows
     * to other addresses of Services are refused, which the kernel does not remember.)
     */
    static final String NOBODY = "255.255.255.255";

    private ConntrackMark() {}

    /** As nftables writes it. */
    static String of(String address) {
        return "0x%08x".formatted(Ipv4Addresses.number(address));
    }
}
