package dev.kaptan.cli.join;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * What a machine knows of the control plane that it is a part of; the file {@code control-plane} of
 * its data directory. A cluster that no second machine serves has none.
 *
 * @param address of this machine, at which the others reach its API and its member of the store
 * @param port of the API; the other ports follow from it
 * @param node name of the machine's node; null on the machine that the cluster began on, whose
 *     nodes are numbered
 * @param podRange of all Pods of the cluster
 * @param storeToken distinguishes the cluster's store from others
 * @param others client URLs of the members of the store on other machines, when they were last seen
 * @param joining whether this machine's member of the store has yet to join them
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

    /** Null for a cluster that one machine serves. */
    public static @Nullable ControlPlaneConfig read(Path dataDirectory) {
        var file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        var values = new Properties();
        try {
            values.load(new StringReader(Files.readString(file)));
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
            throw new IllegalArgumentException(
                    "%s is damaged (%s): leave with ./kaptan reset and join again"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    private static String value(Properties values, String key) {
        var value = values.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException("it has no line for '" + key + "'");
        }
        return value;
    }

    static List<URI> uris(String text) {
        return Arrays.stream(text.split(","))
                .filter(each -> !each.isBlank())
                .map(URI::create)
                .toList();
    }

    static String text(List<URI> uris) {
        return uris.stream().map(URI::toString).collect(Collectors.joining(","));
    }

    /** The file appears whole. */
    public void write(Path dataDirectory) throws IOException {
        var lines =
                "address=%s\nport=%d\npods=%s\nstore-token=%s\n"
                        .formatted(address, port, podRange, storeToken);
        lines += node == null ? "" : "node=%s\n".formatted(node);
        lines += others.isEmpty() ? "" : "others=%s\n".formatted(text(others));
        lines += joining ? "joining=yes\n" : "";
        var scratch = dataDirectory.resolve(FILE + ".new");
        Files.writeString(scratch, lines);
        Files.move(scratch, dataDirectory.resolve(FILE), StandardCopyOption.REPLACE_EXISTING);
    }

    /** The same once the store has this machine's member. */
    public ControlPlaneConfig joined(List<URI> others) {
        return new ControlPlaneConfig(address, port, node, podRange, storeToken, others, false);
    }

    /** The same where this machine's member begins another store alone. */
    public ControlPlaneConfig alone(String newStoreToken) {
        return new ControlPlaneConfig(address, port, node, podRange, newStoreToken, List.of(), false);
    }

    /**
     * The same while this machine serves: others may join, and after a crash it must not leave them
     * as if there were none.
     *
     * @param statePort of its own member, which stands for them until it knows them
     */
    public ControlPlaneConfig expectingOthers(int statePort) {
        return others.isEmpty()
                ? joined(List.of(URI.create("https://" + address + ":" + statePort)))
                : this;
    }

    /**
     * @param what would change this machine's member of the store alone
     * @throws IllegalArgumentException if the store has members on other machines
     */
    public static void refuse(Path dataDirectory, String what) {
        if (read(dataDirectory) != null) {
            throw new IllegalArgumentException(
                    what + ": other machines have members of this cluster's store");
        }
    }
}
