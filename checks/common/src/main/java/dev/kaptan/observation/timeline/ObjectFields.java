package dev.kaptan.observation.timeline;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.service.Sha256;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flattens an object to its scalar values, for diffs. */
public final class ObjectFields {

    /** The fields that identify an object or change with every write. */
    private static final Set<String> SKIPPED =
            Set.of(
                    "apiVersion",
                    "kind",
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid",
                    "metadata.resourceVersion",
                    "metadata.generation",
                    "metadata.creationTimestamp",
                    "metadata.managedFields");

    private static final List<String> LIST_KEYS = List.of("name", "type");
    private static final int HASH_LENGTH = 8;

    private ObjectFields() {}

    /**
     * Returns the values as JSON by dotted path, such as {@code status.conditions[Ready].status}.
     * The values of a Secret are replaced by a hash, because reports end up in CI logs.
     */
    public static SortedMap<String, String> of(ObjectNode object) {
        var fields = new TreeMap<String, String>();
        add("", object, fields);
        if (Json.text(object, "kind").equals("Secret")) {
            fields.replaceAll((path, value) ->
                    path.startsWith("data.") || path.endsWith("last-applied-configuration")
                            ? "<sha256:" + Sha256.hex(value).substring(0, HASH_LENGTH) + ">"
                            : value);
        }
        return fields;
    }

    /** Returns a description such as {@code ConfigMap default/settings}. */
    public static String describe(ObjectNode object) {
        var namespace = Json.text(object, "metadata", "namespace");
        return Json.text(object, "kind")
                + " "
                + (namespace.isEmpty() ? "" : namespace + "/")
                + Json.text(object, "metadata", "name");
    }

    private static void add(String path, JsonNode node, Map<String, String> fields) {
        if (SKIPPED.contains(path)) {
            return;
        }
        if (node.isObject()) {
            node.properties()
                    .forEach(each ->
                            add(
                                    path.isEmpty() ? each.getKey() : path + "." + each.getKey(),
                                    each.getValue(),
                                    fields));
        } else if (path.equals("metadata.finalizers")) {
            fields.put(path, new TreeSet<>(Json.strings(node)).toString());
        } else if (node.isArray()) {
            var key = LIST_KEYS.stream().filter(each -> identifiesItems(each, node)).findFirst();
            for (int i = 0; i < node.size(); i++) {
                var item = node.get(i);
                add(
                        path + "[" + (key.isPresent() ? item.path(key.get()).asString() : i) + "]",
                        item,
                        fields);
            }
        } else {
            fields.put(path, node.toString());
        }
    }

    private static boolean identifiesItems(String key, JsonNode list) {
        return list.valueStream()
                        .map(item -> item.path(key))
                        .filter(JsonNode::isString)
                        .distinct()
                        .count()
                == list.size();
    }

    /**
     * Returns the values at a dotted path. Each list on the way, or at the end, stands for its
     * items.
     */
    public static Stream<JsonNode> at(JsonNode tree, String path) {
        var nodes = Stream.of(tree);
        for (var name : path.split("\\.", -1)) {
            nodes =
                    nodes.map(each -> each.path(name))
                            .flatMap(each -> each.isArray() ? each.valueStream() : Stream.of(each));
        }
        return nodes.filter(each -> !each.isMissingNode());
    }

    /**
     * Returns the paths that have different values in two flattened objects, or are in only one.
     */
    public static SortedSet<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .filter(path -> !Objects.equals(one.get(path), other.get(path)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
