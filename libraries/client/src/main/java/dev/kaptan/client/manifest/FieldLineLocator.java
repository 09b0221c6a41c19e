package dev.kaptan.client.manifest;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Finds the line of a field in a manifest, given a path such as {@code spec.ports[0].port}. It
 * reads the text again, which only an error needs.
 *
 * @param document the index of the object's document in the text
 * @param prefix the object's path in that document
 */
public record FieldLineLocator(String file, String text, int document, String prefix) {

    private static final Pattern STEP = Pattern.compile("\\[([^\\]]+)\\]|([^.\\[\\]]+)");

    FieldLineLocator below(String path) {
        return new FieldLineLocator(file, text, document, prefix + path + ".");
    }

    /** Returns the start of a message about a field, such as {@code "a.yaml:7: "}. */
    String location(String field) {
        int line = line(field);
        return file + (line == 0 ? "" : ":" + line) + ": ";
    }

    /** Returns the line of a field, counted from 1; 0 if it cannot be told. */
    public int line(String field) {
        var settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
        try {
            int index = 0;
            for (var node : new Compose(settings).composeAllFromString(text)) {
                if (index++ == document) {
                    return line(node, prefix + field);
                }
            }
        } catch (YamlEngineException onlyKubectlReadsIt) {
            // For example, a stream of JSON objects.
        }
        return 0;
    }

    /**
     * Returns the first line of the field, or of its closest ancestor that is present in the file.
     */
    private static int line(Node document, String path) {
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
    private static @Nullable Node value(MappingNode mapping, String field) {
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

    private static int line(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }
}
