package dev.kaptan.differential;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a server did, as the leaves of a JSON tree without the values that differ between any two
 * servers.
 *
 * @param leaves JSON text by path, such as {@code object.spec.ports[0].port}; an empty object or
 *     array is a leaf
 */
public record Observation(SortedMap<String, String> leaves) {
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** Times from 2025 on. Inputs use earlier ones, which are compared. */
    private static final Pattern RECENT_TIME =
            Pattern.compile("20(2[5-9]|[3-8]\\d)-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");

    private static final Pattern CLUSTER_IP = Pattern.compile("10\\.96\\.\\d+\\.\\d+");
    private static final Pattern CLUSTER_IPV6 = Pattern.compile("fd00:10:96::[0-9a-f]*");

    private static final Pattern TOKEN_VOLUME = Pattern.compile("kube-api-access-\\w{5}");
    private static final int FIRST_NODE_PORT = 30_000;

    /**
     * Normalizes UIDs, resource versions, recent times, allocated addresses and ports, and token
     * volume names.
     */
    public static Observation of(JsonNode tree) {
        var leaves = new TreeMap<String, String>();
        flatten("", tree, leaves);
        return new Observation(leaves);
    }

    private static void flatten(String path, JsonNode node, Map<String, String> leaves) {
        if (node.isEmpty()) {
            leaves.put(normalize(path), value(path, node));
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                flatten(path + "[" + index(path, node.get(i), i) + "]", node.get(i), leaves);
            }
        } else {
            node.forEachEntry((name, child) ->
                    flatten(path.isEmpty() ? name : path + "." + name, child, leaves));
        }
    }

    /** Managed fields are sorted by time, so their order depends on when a second ends. */
    private static String index(String path, JsonNode element, int position) {
        if (!path.endsWith("metadata.managedFields")) {
            return String.valueOf(position);
        }
        return String.join(
                        " ",
                        Json.text(element, "manager"),
                        Json.text(element, "operation"),
                        Json.text(element, "subresource"))
                .strip();
    }

    private static String value(String path, JsonNode leaf) {
        if (path.endsWith("esourceVersion") && leaf.asString("").matches("\\d+")) {
            return "<version>";
        }
        boolean isNodePort = path.endsWith(".nodePort") || path.endsWith(".healthCheckNodePort");
        if (isNodePort && leaf.asInt(0) >= FIRST_NODE_PORT) {
            return "<port>";
        }
        return normalize(leaf.toString());
    }

    private static String normalize(String text) {
        var normal = text.indexOf('-') < 0 ? text : withoutIds(text);
        normal =
                normal.contains("fd00:")
                        ? CLUSTER_IPV6.matcher(normal).replaceAll("<ipv6>")
                        : normal;
        return normal.contains("10.96.") ? CLUSTER_IP.matcher(normal).replaceAll("<ip>") : normal;
    }

    private static String withoutIds(String text) {
        var normal = UID.matcher(text).replaceAll("<uid>");
        normal = RECENT_TIME.matcher(normal).replaceAll("<time>");
        return TOKEN_VOLUME.matcher(normal).replaceAll("kube-api-access-<suffix>");
    }

    /** Returns the leaves that differ, where this is upstream's observation. */
    public List<Difference> compareWith(Observation kaptan, String caseName) {
        return changesFrom(kaptan).keySet().stream()
                .map(path ->
                        new Difference(
                                caseName,
                                path,
                                leaves.getOrDefault(path, Difference.ABSENT),
                                kaptan.leaves.getOrDefault(path, Difference.ABSENT)))
                .toList();
    }

    /**
     * Returns the leaves that turn another observation into this one. A removed one is {@link
     * Difference#ABSENT}.
     */
    public SortedMap<String, String> changesFrom(Observation base) {
        var changes = new TreeMap<String, String>();
        leaves.forEach((path, value) -> {
            if (!value.equals(base.leaves.get(path))) {
                changes.put(path, value);
            }
        });
        base.leaves.keySet().stream()
                .filter(path -> !leaves.containsKey(path))
                .forEach(path -> changes.put(path, Difference.ABSENT));
        return changes;
    }

    /** The inverse of {@link #changesFrom}. */
    public Observation with(Map<String, String> changes) {
        var changed = new TreeMap<>(leaves);
        changed.putAll(changes);
        changed.values().removeIf(Difference.ABSENT::equals);
        return new Observation(changed);
    }
}
