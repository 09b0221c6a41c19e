package dev.kaptan.standalone.config;

import static dev.kaptan.standalone.config.ClusterOptions.LOOPBACK;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * A store member of a standalone cluster.
 *
 * @param name the member name; the first member keeps its name when more are added
 * @param directory the member's directory, relative to the data directory
 * @param peerHost the host that other members connect to
 * @param port the client port
 * @param peerPort the peer port
 */
public record StoreMember(String name, String directory, String peerHost, int port, int peerPort) {

    /**
     * The offset between members' ports, which leaves space for each member's peer and metrics
     * ports.
     */
    private static final int PORT_STRIDE = 10;

    static StoreMember of(ClusterOptions options, int index) {
        int offset = PORT_STRIDE * index;
        var plane = options.controlPlane();
        return new StoreMember(
                index > 0
                        ? "member-" + (index + 1)
                        : Objects.requireNonNullElse(options.hostNodeName(), "default"),
                directory(index),
                plane == null ? LOOPBACK : plane.address(),
                options.statePort() + offset,
                options.offsetPort(2380) + offset);
    }

    public static List<String> directories(int members) {
        return IntStream.range(0, members).mapToObj(StoreMember::directory).toList();
    }

    String clientUrl() {
        return "https://" + LOOPBACK + ":" + port;
    }

    public String peerUrl() {
        return "https://" + peerHost + ":" + peerPort;
    }

    public static String directory(int index) {
        return index == 0 ? "state" : "state-" + (index + 1);
    }
}
