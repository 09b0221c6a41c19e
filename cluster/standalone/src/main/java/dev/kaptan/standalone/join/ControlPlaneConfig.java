package dev.kaptan.standalone.join;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.Urls;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * This node's view of a multi-node control plane, saved in the file {@code control-plane} of its
 * data directory. The file is absent if there is only one control plane node.
 *
 * @param address the address at which other nodes reach this node's API server and store member
 * @param port the API port, from which the other ports are derived
 * @param node this node's name; null on the cluster's first host
 * @param podRange the cluster's Pod CIDR
 * @param storeToken the cluster token that identifies the store
 * @param others the last known client URLs of the store members on other nodes
 * @param joining whether this node's member has yet to join the store
 */
public record ControlPlaneConfig(
        String address,
        int port,
        @Nullable String node,
        String podRange,
        String storeToken,
        List<URI> others,
        boolean joining) {

    private static final String FILE = "control-plane";

    public ControlPlaneConfig {
        others = List.copyOf(others);
    }

    /** Reads the file; returns null for a cluster with a single control plane node. */
    public static @Nullable ControlPlaneConfig read(Path dataDirectory) {
        var file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        var values = new Properties();
        try {
            values.load(new StringReader(FileLimit.SETTINGS.readString(file)));
            return new ControlPlaneConfig(
                    value(values, "address"),
                    Integer.parseInt(value(values, "port")),
                    values.getProperty("node"),
                    value(values, "pods"),
                    value(values, "store-token"),
                    uris(values.getProperty("others", "")),
                    values.containsKey("joining"));
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        } catch (IllegalArgumentException e) {
            throw new UserException(
                    "%s is corrupt (%s): leave with kaptan reset and join again"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    private static String value(Properties values, String key) {
        var value = values.getProperty(key);
        if (value == null) {
            throw new UserException("it has no entry for '" + key + "'");
        }
        return value;
    }

    static List<URI> uris(String text) {
        return Arrays.stream(text.split(","))
                .filter(each -> !each.isBlank())
                .map(Urls::parse)
                .toList();
    }

    static String text(List<URI> uris) {
        return uris.stream().map(URI::toString).collect(Collectors.joining(","));
    }

    /** Writes the file atomically. */
    public void write(Path dataDirectory) throws IOException {
        var lines =
                "address=%s\nport=%d\npods=%s\nstore-token=%s\n"
                        .formatted(address, port, podRange, storeToken);
        lines += node == null ? "" : "node=%s\n".formatted(node);
        lines += others.isEmpty() ? "" : "others=%s\n".formatted(text(others));
        lines += joining ? "joining=yes\n" : "";
        DurableFiles.write(dataDirectory.resolve(FILE), lines);
    }

    /** Returns a copy that records that this node's member has joined the store. */
    public ControlPlaneConfig joined(List<URI> others) {
        return new ControlPlaneConfig(address, port, node, podRange, storeToken, others, false);
    }

    /** Returns a copy in which this node's member is the only one of a new store. */
    public ControlPlaneConfig asSingleMember(String newStoreToken) {
        return new ControlPlaneConfig(
                address, port, node, podRange, newStoreToken, List.of(), false);
    }

    /**
     * Returns a copy whose {@code others} is not empty. Members may join at any time, so after a
     * crash this node must not assume that it is the only one.
     *
     * @param statePort the local member's port, used as a placeholder until the other members are
     *     known
     */
    public ControlPlaneConfig expectingOthers(int statePort) {
        return others.isEmpty()
                ? joined(List.of(Urls.parse("https://" + address + ":" + statePort)))
                : this;
    }

    /**
     * Rejects an operation if the control plane has several nodes.
     *
     * @param operation the start of the error message
     * @throws UserException if the store has members on other nodes
     */
    public static void requireSingleNode(Path dataDirectory, String operation) {
        if (read(dataDirectory) != null) {
            throw new UserException(
                    operation + ": this cluster's store has members on other nodes");
        }
    }
}
