package dev.kaptan.standalone.publish;

/**
 * A port on the host's loopback that leads to a port of a Service.
 *
 * @param protocol {@code TCP}, {@code UDP} or {@code SCTP}
 */
record PortForward(String protocol, int hostPort, String clusterIp, int servicePort) {

    /** Returns what two forwards cannot share, such as {@code 80/TCP}. */
    String listener() {
        return hostPort + "/" + protocol;
    }

    /** Returns a text that identifies the forward, which is stored as a label. */
    String key() {
        return listener() + " " + clusterIp + ":" + servicePort;
    }
}
