package dev.kaptan.runtime.embedded;

import dev.kaptan.linux.Enclosure;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The layout of the files in an engine's directory. */
record EngineDirectoryLayout(Path directory) {

    /**
     * The longest Unix socket path: {@code sun_path} has 108 bytes, including the terminator
     * (unix(7)).
     */
    private static final int MAX_SOCKET_PATH_LENGTH = 107;

    /** The containerd namespace of CRI containers. */
    static final String NAMESPACE = "k8s.io";

    static final String CONFIG = "config.toml";
    static final String PROGRAMS = "programs";
    static final String TOOLS = "tools";
    static final String UPDATE = "update";
    static final String PULL_RECORDS = "image-pulls";
    static final String POD_RANGE = "cluster-cidr";

    EngineDirectoryLayout {
        int excess = excessPathLength(directory);
        if (excess > 0) {
            throw ContainerRuntimeException.of(
                    Kind.ENGINE_UNAVAILABLE,
                    "the path %s is %d bytes too long for the sockets of a container engine: choose a shorter --data-dir"
                            .formatted(directory, excess));
        }
    }

    /**
     * Returns by how many bytes the engine's socket paths in this directory would exceed the length
     * limit; zero or less if they fit.
     */
    static int excessPathLength(Path directory) {
        var longest = socket(directory) + ".ttrpc";
        return longest.getBytes(StandardCharsets.UTF_8).length - MAX_SOCKET_PATH_LENGTH;
    }

    private static Path socket(Path directory) {
        return directory.resolve("c.sock");
    }

    Path socket() {
        return socket(directory);
    }

    Path config() {
        return directory.resolve(CONFIG);
    }

    /** Returns the directory with each registry's {@code hosts.toml}. */
    Path registries() {
        return directory.resolve("registries");
    }

    Path log() {
        return directory.resolve("containerd.log");
    }

    /** Returns the file that stores the cluster's Pod CIDR. */
    Path podRange() {
        return directory.resolve(POD_RANGE);
    }

    /**
     * Returns the file that says why the engine is not running. It is absent while the engine runs.
     */
    Path waitReasonFile() {
        return directory.resolve("news");
    }

    Path root() {
        return directory.resolve("root");
    }

    /** Returns where containerd keeps the blob with a digest, if it has it. */
    Path blob(String digest) {
        return root().resolve("io.containerd.content.v1.content/blobs")
                .resolve(digest.replace(':', '/'));
    }

    /**
     * Returns the directory in which containerd mounts root file systems. It is outside the private
     * data directory, because the unprivileged root of a user namespace must reach it.
     */
    Path state() {
        return Path.of("/run", bridge());
    }

    /** Returns the file that stores the CIDR of the {@link NodeNetwork}, while there is one. */
    Path nodeRange() {
        return directory.resolve("node-cidr");
    }

    /**
     * Returns the directory that has a subdirectory for each node with its own network namespace.
     */
    Path namespaces() {
        return state().resolve("nodes");
    }

    /** Returns the mount point that keeps a node's network namespace. */
    Path namespace(String node) {
        return namespaces().resolve(node).resolve("net");
    }

    /** Returns a script that runs one of the engine's programs in the namespaces of a node. */
    Path wrapper(String name) {
        return directory.resolve("wrappers").resolve(name);
    }

    boolean hasSeparateNodes() {
        return Files.exists(nodeRange());
    }

    /** Returns whether a node is on another network than containerd. */
    boolean needsWrappers() {
        return hasSeparateNodes() || Enclosure.isEntered();
    }

    String nodeBridge() {
        return bridge() + "n";
    }

    Path runc() {
        return directory.resolve("runc");
    }

    /** Returns containerd's CNI configuration directory for a node's sandboxes. */
    Path network(String node) {
        return directory.resolve("net").resolve(node);
    }

    /** Returns the nodes' {@code /opt/cni/bin}: links to the engine's, and what Pods add. */
    Path cniPlugins() {
        return directory.resolve("cni-plugins");
    }

    /** Returns the directory from which containerd starts each of the {@link #cniPlugins}. */
    Path cniLaunchers() {
        return directory.resolve("cni-launchers");
    }

    /** Returns the directory with the OCI bundle of each running container, by its ID. */
    Path tasks() {
        return state().resolve("io.containerd.runtime.v2.task").resolve(NAMESPACE);
    }

    /** The directory in which CNI records addresses. */
    Path addresses() {
        return directory.resolve("addresses");
    }

    /** A symlink to containerd's client, for users and for {@code kaptan image load}. */
    Path ctr() {
        return directory.resolve("ctr");
    }

    /** Overrides a setting of the user's, meant for another engine, that would break an import. */
    static final Map<String, String> CTR_VARIABLES = Map.of("CONTAINERD_SNAPSHOTTER", "");

    /** Returns a command line of {@link #ctr} for this engine's Pods and images. */
    List<String> ctrCommand(String... arguments) {
        var client = Stream.of(ctr().toString(), "-a", socket().toString(), "-n", NAMESPACE);
        return Stream.concat(client, Stream.of(arguments)).toList();
    }

    /** A symlink to the iptables program that the engine found. */
    Path iptables() {
        return directory.resolve("iptables");
    }

    Path ip6tables() {
        return directory.resolve("ip6tables");
    }

    /** Returns the parent cgroup of all containers, which is unique to this engine. */
    String cgroup() {
        return bridge();
    }

    /** Returns the name of the Pod bridge; interface names have at most 15 characters. */
    String bridge() {
        var crc = new CRC32();
        crc.update(directory.toString().getBytes(StandardCharsets.UTF_8));
        return "kaptan" + HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
