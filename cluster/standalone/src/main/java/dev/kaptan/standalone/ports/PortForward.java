package dev.kaptan.standalone.ports;

/**
 * A port of the host that leads to a port of a Service, or of a node.
 *
 * @param protocol {@code TCP}, {@code UDP} or {@code SCTP}
 */
record PortForward(
        String protocol, String hostAddress, int hostPort, String clusterIp, int servicePort) {

    static final String LOCALHOST = "127.0.0.1";

    boolean isOnLocalhost() {
        return hostAddress.equals(LOCALHOST);
    }

    /** Returns the same forward at another address of the host. */
    PortForward at(String address) {
        return new PortForward(protocol, address, hostPort, clusterIp, servicePort);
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
        return listener() + " " + clusterIp + ":" + servicePort;
    }
}
