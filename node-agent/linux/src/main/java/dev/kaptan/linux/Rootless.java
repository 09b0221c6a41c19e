package dev.kaptan.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What a process knows about the namespaces of a cluster that runs without root (ADR 134). In them,
 * the user is root, and {@code /run} is private.
 */
public final class Rootless {
    /** Exists only in such namespaces. */
    public static final Path DIRECTORY = Path.of("/run/kaptan-rootless");

    /** The cluster's network namespace. */
    public static final Path NETWORK = Path.of("/run/netns/kaptan");

    /** The cluster's interface to other hosts. */
    public static final String UPLINK = "kaptan-uplink";

    /** The MTU of the uplink, and so of all Pods: pasta neither sends nor accepts fragments. */
    public static final int MTU = 65_520;

    /**
     * The address on the cluster's network at which Pods reach the host's servers. It is not
     * link-local, so that an EndpointSlice may have it.
     */
    public static final String HOST_ADDRESS = "192.168.255.253";

    /** How much higher a port is published if only root may listen on it. */
    public static final int PORT_OFFSET = 8000;

    /** What the supervisor, which is on the host's network, records for the other processes. */
    public enum HostFact {
        /** The lowest port of the host that the user may listen on. */
        LOWEST_PORT,
        /** The ID of the host's root mount, which identifies its mount namespace. */
        ROOT_MOUNT,
        /** Why the cluster cannot reach other hosts. */
        UPLINK_FAILURE;

        /** Returns the value, or an empty string if there is none. */
        public String read() {
            try {
                return Files.readString(file());
            } catch (IOException none) {
                return "";
            }
        }

        public void record(String value) throws IOException {
            if (!value.equals(read())) {
                // A reader must not find it empty.
                var next = Files.writeString(Path.of(file() + ".new"), value);
                Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE);
            }
        }

        public Path file() {
            return DIRECTORY.resolve(name().toLowerCase(Locale.ROOT));
        }
    }

    private Rootless() {}

    public static boolean isEntered() {
        return Files.isDirectory(DIRECTORY);
    }

    /** Returns the lowest port of the host that a cluster can publish. */
    public static int lowestPort() {
        var recorded = HostFact.LOWEST_PORT.read();
        return recorded.isEmpty() ? 0 : Integer.parseInt(recorded);
    }

    /** Returns the port of the host on which a load balancer's port is published. */
    public static int publishedPort(int port) {
        return port < lowestPort() ? port + PORT_OFFSET : port;
    }

    /**
     * Returns a command line that runs another on the cluster's network, which may be the host's.
     */
    public static List<String> onClusterNetwork(List<String> command) {
        return isEntered()
                ? Stream.concat(Stream.of("nsenter", "--net=" + NETWORK), command.stream()).toList()
                : command;
    }
}
