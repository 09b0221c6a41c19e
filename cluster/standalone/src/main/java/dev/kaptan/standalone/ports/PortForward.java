package dev.kaptan.standalone.ports;

import dev.kaptan.standalone.platform.relay.PortRelay;

import java.net.InetAddress;
import java.util.List;

/**
 * A port of the host that leads to a port of a Service, or of a node.
 *
 * @param protocol {@code TCP}, {@code UDP} or {@code SCTP}
 * @param sourceRanges the CIDRs of the clients that it admits; empty admits all
 */
record PortForward(
        String protocol,
        String hostAddress,
        int hostPort,
        String clusterIp,
        int servicePort,
        List<String> sourceRanges) {

    static final String LOCALHOST = "127.0.0.1";

    /** Returns whether a forwarder that cannot see the addresses of clients may serve them. */
    boolean admitsEveryClient() {
        return isOnLocalhost()
                ? PortRelay.admitting(sourceRanges).test(InetAddress.ofLiteral(LOCALHOST))
                : sourceRanges.isEmpty() || sourceRanges.contains("0.0.0.0/0");
    }

    boolean isOnLocalhost() {
        return hostAddress.equals(LOCALHOST);
    }

    /** Returns the same forward at another address of the host. */
    PortForward at(String address) {
        return new PortForward(protocol, address, hostPort, clusterIp, servicePort, sourceRanges);
    }

    /** Returns whether another forward takes this one's port of the host. */
    boolean isHiddenBy(PortForward other) {
        return other.at(other.hostAddress.equals("0.0.0.0") ? hostAddress : other.hostAddress)
                .listener()
                .equals(listener());
    }

    /** Returns what two forwards cannot share, such as {@code 80/TCP} on localhost. */
    String listener() {
        return (isOnLocalhost() ? "" : hostAddress + ":") + hostPort + "/" + protocol;
    }

    /** Returns a text that identifies the forward, which is stored as a label. */
    String key() {
        return listener()
                + " "
                + clusterIp
                + ":"
                + servicePort
                + (sourceRanges.isEmpty() ? "" : " from " + String.join(",", sourceRanges));
    }
}
