package dev.kaptan.linux;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a process knows about the namespaces in which a command runs untrusted Pods (ADR 139). The
 * process and its Pods have a network of their own. containerd stays on the host's, to pull images.
 */
public final class Enclosure {

    /** The system property with the directory that is deleted when the command ends. */
    public static final String PROPERTY = "kaptan.enclosure";

    /** The command's network namespace. */
    public static final Path NETWORK = Path.of("/run/netns/kaptan");

    /** The first process of the enclosure stays on the host's network. */
    static final Path HOST_NETWORK = Path.of("/proc/1/ns/net");

    private Enclosure() {}

    public static boolean isEntered() {
        return System.getProperty(PROPERTY) != null;
    }

    /** Returns whether this process is in an enclosure whose Pods may reach other hosts. */
    public static boolean isOpen() {
        return isEntered() && Files.exists(Path.of("/sys/class/net", Rootless.UPLINK));
    }

    /** Returns whether this process is in an enclosure that has no way out. */
    public static boolean isClosed() {
        return isEntered() && !isOpen();
    }

    /** Returns a command line that runs another outside the network of an enclosure. */
    public static List<String> onHostNetwork(List<String> command) {
        return isEntered()
                ? Stream.concat(Stream.of("nsenter", "--net=" + HOST_NETWORK), command.stream())
                        .toList()
                : command;
    }
}
