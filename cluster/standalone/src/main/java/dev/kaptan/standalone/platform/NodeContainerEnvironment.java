package dev.kaptan.standalone.platform;

import dev.kaptan.runtime.docker.DockerSettings;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What a process in a container of the node image knows about that container (ADR 75). */
public final class NodeContainerEnvironment {

    /** The variable behind {@link #hostCommand}. */
    public static final String HOST_COMMAND = "KAPTAN_HOST_COMMAND";

    /** Is set if the engine holds the API's port at both loopback addresses of the user's host. */
    public static final String OWNS_LOCALHOST = "KAPTAN_OWNS_LOCALHOST";

    private static final List<String> SYSTEM_DIRECTORIES =
            List.of(
                    "/bin /data/kaptan /dev /etc /lib /opt/kaptan /proc /run /sbin /sys /usr /var/cache /var/run"
                            .split(" "));

    private NodeContainerEnvironment() {}

    /** Returns whether this process runs in a node container. */
    public static boolean isPresent() {
        return Boolean.parseBoolean(System.getenv("KAPTAN_NODE_CONTAINER"));
    }

    /** Returns whether the API's port is the cluster's on both loopback addresses of the host. */
    public static boolean ownsLocalhost() {
        return !isPresent() || System.getenv(OWNS_LOCALHOST) != null;
    }

    /** Returns the address of the engine that runs the container; null without its socket. */
    public static @Nullable String outerEngine() {
        return isPresent() && Files.exists(Path.of(DockerSettings.DEFAULT_SOCKET))
                ? DockerSettings.DEFAULT_HOST
                : null;
    }

    /**
     * Returns the address of the engine that publishes the ports of Services; null if none does.
     */
    public static @Nullable String publishingEngine() {
        return "false".equals(System.getenv("KAPTAN_PUBLISH_PORTS")) ? null : outerEngine();
    }

    /**
     * Returns how the user runs a command on the host, with {@code %s} for the command; null if
     * this process was not started from there.
     */
    public static @Nullable String hostCommand() {
        return System.getenv(HOST_COMMAND);
    }

    /** Returns whether a directory mounted at this absolute path would hide files of the image. */
    public static boolean hidesSystemFiles(Path mount) {
        return SYSTEM_DIRECTORIES.stream()
                .map(Path::of)
                .anyMatch(each -> each.startsWith(mount) || mount.startsWith(each));
    }
}
