package dev.kaptan.cli.config;

import static dev.kaptan.cli.config.ClusterOptions.LOOPBACK;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A member of the store of a standalone cluster.
 *
 * @param name the first one's is that of a store with one member, which may have become this one
 * @param directory below the data directory
 * @param peerHost where the other members reach it
 * @param port for clients
 * @param peerPort for the other members
 * @param metricsPort for health and metrics
 */
public record StoreMember(
        String name, String directory, String peerHost, int port, int peerPort, int metricsPort) {

    /** Members are so far apart that each has etcd's neighbouring ports for itself. */
    private static final int STRIDE = 10;

    static StoreMember of(ClusterOptions options, int index) {
        int offset = STRIDE * index;
        var plane = options.controlPlane();
        return new StoreMember(
                index > 0
                        ? "member-" + (index + 1)
                        : plane == null || plane.node() == null ? "default" : plane.node(),
                directory(index),
                plane == null ? LOOPBACK : plane.address(),
                options.statePort() + offset,
                options.shifted(2380) + offset,
                options.shifted(2381) + offset);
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
