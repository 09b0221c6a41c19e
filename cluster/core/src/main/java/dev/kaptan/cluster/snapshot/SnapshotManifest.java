package dev.kaptan.cluster.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The identity of a saved cluster: what its objects depend on, and its options.
 *
 * @param directory its data directory; empty if that is unknown
 * @param nodeName the name of the host's only node, if {@code init} or {@code join} has named it
 * @param nodes the number of nodes on the host
 * @param serviceCidr the IPv4 range, from which those of all families are derived
 * @param options the values of {@code config.yaml}
 * @param exported whether the objects lack the cluster's credentials and are independent of its
 *     keys
 * @param key encrypts the Secrets of an export, unless the user has declined
 */
public record SnapshotManifest(
        String directory,
        @Nullable String nodeName,
        int nodes,
        @Nullable IpPrefix podCidr,
        @Nullable IpPrefix serviceCidr,
        ClusterIpFamily family,
        Map<String, String> options,
        boolean exported,
        @Nullable ExportKey key) {
    /** The name of its file. */
    public static final String FILE = "snapshot.json";

    private static final int FORMAT = 1;

    /** The most node agents on one host. Further nodes are simulated without an agent (ADR 128). */
    public static final int MAX_AGENTS = 50;

    /** Checks the values, which may come from a hostile file. */
    public SnapshotManifest {
        if (!Stream.concat(Stream.ofNullable(nodeName), chosenNames(options).stream())
                .allMatch(name -> name.matches("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?"))) {
            throw new UserException("its node name is invalid");
        }
        int most =
                "simulated".equals(options.get("engine")) ? SimulatedNodes.MAX_NODES : MAX_AGENTS;
        if (nodes < 1 || nodes > (nodeName == null ? most : 1)) {
            throw new UserException("it cannot have " + nodes + " nodes");
        }
        options = Map.copyOf(options);
    }

    /** Returns the names of the host's nodes. */
    public List<String> nodeNames() {
        return nodeName != null ? List.of(nodeName) : nodeNames(chosenNames(), nodes);
    }

    /** Returns the value of {@code --node-names}. */
    public List<String> chosenNames() {
        return chosenNames(options);
    }

    private static List<String> chosenNames(Map<String, String> options) {
        var names = options.get("node-names");
        return names == null ? List.of() : List.of(names.split(",", -1));
    }

    /** Returns that many names: the chosen ones, and then {@code node-N} by position. */
    public static List<String> nodeNames(List<String> chosen, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> i < chosen.size() ? chosen.get(i) : "node-" + (i + 1))
                .toList();
    }

    /** Returns whether the cluster was saved in a data directory, given as an absolute path. */
    public boolean isOf(Path dataDirectory) {
        return directory.equals(dataDirectory.normalize().toString());
    }

    /** Returns the manifest of an export of this cluster. */
    public SnapshotManifest asExport(@Nullable ExportKey exportKey) {
        return new SnapshotManifest(
                directory, nodeName, nodes, podCidr, serviceCidr, family, options, true, exportKey);
    }

    /**
     * Parses the output of {@link #toJson}.
     *
     * @throws UserException if it is invalid or has a newer format
     */
    public static SnapshotManifest parse(byte[] json) {
        try {
            return of(Json.parseObject(json));
        } catch (MalformedBodyException | JacksonException e) {
            throw new UserException("its " + FILE + " is malformed", e);
        }
    }

    private static SnapshotManifest of(ObjectNode tree) {
        int format = tree.path("format").asInt(0);
        if (format != FORMAT) {
            throw new UserException(
                    "it has format %d, and this build supports format %d: use the Kaptan that wrote it"
                            .formatted(format, FORMAT));
        }
        var options = new HashMap<String, String>();
        tree.path("options")
                .properties()
                .forEach(each -> options.put(each.getKey(), each.getValue().asString("")));
        var key = tree.path("passphrase");
        return new SnapshotManifest(
                Json.text(tree, "directory"),
                tree.hasNonNull("nodeName") ? Json.text(tree, "nodeName") : null,
                tree.path("nodes").asInt(0),
                cidr(tree, "podCidr"),
                cidr(tree, "serviceCidr"),
                ClusterIpFamily.parse(Json.text(tree, "ipFamily")),
                options,
                tree.path("exported").asBoolean(false),
                key.isMissingNode() ? null : ExportKey.of(key));
    }

    private static @Nullable IpPrefix cidr(ObjectNode tree, String field) {
        return tree.hasNonNull(field) ? IpPrefix.parseSubnet(Json.text(tree, field)) : null;
    }

    /** Returns the content of its file. */
    public String toJson() {
        var tree =
                Json.object()
                        .put("format", FORMAT)
                        .put("directory", directory)
                        .put("nodeName", nodeName)
                        .put("nodes", nodes)
                        .put("podCidr", Objects.toString(podCidr, null))
                        .put("serviceCidr", Objects.toString(serviceCidr, null))
                        .put("ipFamily", family.toString())
                        .put("exported", exported);
        var saved = tree.putObject("options");
        new TreeMap<>(options).forEach(saved::put);
        if (key != null) {
            tree.set("passphrase", key.toJson());
        }
        return new String(Json.bytes(tree), UTF_8) + "\n";
    }
}
