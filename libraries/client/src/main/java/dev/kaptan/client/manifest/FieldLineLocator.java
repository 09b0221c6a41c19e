package dev.kaptan.client.manifest;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

import java.util.Arrays;
import java.util.regex.Pattern;

/** Finds the line number of a manifest field, given a path such as {@code spec.ports[0].port}. */
final class FieldLineLocator {
    private static final Pattern STEP = Pattern.compile("\\[([^\\]]+)\\]|([^.\\[\\]]+)");

    private FieldLineLocator() {}

    /**
     * Returns the first line of the field, or of its closest ancestor that is present in the file.
     */
    static int line(Node document, String path) {
        Node place = document;
        Node value = document;
        var steps = STEP.matcher(path);
        while (steps.find()) {
            var step = steps.group(1) == null ? steps.group(2) : steps.group(1);
            switch (value) {
                case MappingNode mapping -> {
                    var entry = entry(mapping, step);
                    if (entry == null) {
                        return line(place);
                    }
                    place = entry.getKeyNode();
                    value = entry.getValueNode();
                }
                case SequenceNode sequence -> {
                    var item = item(sequence, step);
                    if (item == null) {
                        return line(place);
                    }
                    value = item;
                    place = value;
                }
                default -> {
                    return line(place);
                }
            }
        }
        return line(place);
    }

    /**
     * Returns the list item that a path step selects, or null if there is none.
     *
     * @param step an index, or list keys in server-side apply notation: {@code
     *     port=80,protocol="TCP"}
     */
    private static @Nullable Node item(SequenceNode sequence, String step) {
        var items = sequence.getValue();
        if (step.matches("\\d{1,9}")) {
            int index = Integer.parseInt(step);
            return index < items.size() ? items.get(index) : null;
        }
        return items.stream().filter(each -> has(each, step.split(","))).findFirst().orElse(null);
    }

    /**
     * Returns whether a list item matches all keys. A key that the manifest omits counts as a
     * match, because the server may have defaulted it.
     */
    private static boolean has(Node item, String... keys) {
        return item instanceof MappingNode mapping
                && Arrays.stream(keys)
                        .map(key -> key.split("=", 2))
                        .allMatch(key -> {
                            var value = value(mapping, key[0]);
                            return value == null
                                    || key.length == 2
                                            && key[1].replace("\"", "").equals(text(value));
                        });
    }

    /** Returns the field's value, or null if the field is absent. */
    static @Nullable Node value(MappingNode mapping, String field) {
        var entry = entry(mapping, field);
        return entry == null ? null : entry.getValueNode();
    }

    private static @Nullable NodeTuple entry(MappingNode mapping, String field) {
        return mapping.getValue().stream()
                .filter(each -> field.equals(text(each.getKeyNode())))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable String text(Node key) {
        return key instanceof ScalarNode scalar ? scalar.getValue() : null;
    }

    static int line(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }
}
