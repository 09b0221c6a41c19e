package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32;

/** The files of an engine below its directory. */
record EngineDirectoryLayout(Path directory) {

    /** {@code sockaddr_un.sun_path} has 108 bytes, of which the last is 0 (unix(7)). */
    private static final int LONGEST_SOCKET = 107;

    static final String CONFIG = "config.toml";
    static final String PROGRAMS = "programs";
    static final String TOOLS = "tools";
    static final String UPDATE = "update";
    static final String PULL_RECORDS = "image-pulls";
    static final String POD_RANGE = "cluster-cidr";

    EngineDirectoryLayout {
        int excess = excessOf(directory);
        if (excess > 0) {
            throw ContainerRuntimeException.of(
                    Kind.ENGINE_UNAVAILABLE,
                    "the path %s is %d bytes too long for the sockets of a container engine: choose a shorter --data-dir"
                            .formatted(directory, excess));
        }
    }

    /** By how many bytes the path of a directory is too long; not positive if it fits. */
    static int excessOf(Path directory) {
        var longest = socket(directory) + ".ttrpc";
        return longest.getBytes(StandardCharsets.UTF_8).length - LONGEST_SOCKET;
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

    Path log() {
        return directory.resolve("containerd.log");
    }

    /** The addresses of all Pods of the engine's cluster. */
    Path podRange() {
        return directory.resolve(POD_RANGE);
    }

    /** One line while the engine does not run. */
    Path news() {
        return directory.resolve("news");
    }

    Path root() {
        return directory.resolve("root");
    }

    Path state() {
        return directory.resolve("state");
    }

    Path runc() {
        return directory.resolve("runc");
    }

    /** Where containerd looks for the network of a node's sandboxes. */
    Path network(String node) {
        return directory.resolve("net").resolve(node);
    }

    /** The directory in which CNI records addresses. */
    Path addresses() {
        return directory.resolve("addresses");
    }

    /** A link to containerd's own client, for people and for {@code ./kaptan load}. */
    Path ctr() {
        return directory.resolve("ctr");
    }

    /** A link to the program, wherever the engine found it. */
    Path iptables() {
        return directory.resolve("iptables");
    }

    /** Holds the groups of all containers of the engine; other engines have others. */
    String cgroup() {
        return bridge();
    }

    /** The interface of the nodes' Pods; such names have at most 15 characters. */
    String bridge() {
        var crc = new CRC32();
        crc.update(directory.toString().getBytes(StandardCharsets.UTF_8));
        return "kaptan" + HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
