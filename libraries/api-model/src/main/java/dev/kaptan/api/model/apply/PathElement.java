package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.GoJson;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.Schema.ListType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.Comparator;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One step of a field path, in {@code fieldsV1} notation.
 *
 * @param text {@code f:name} for a field, {@code k:{"port":80}} for an item of a keyed list, {@code
 *     v:"a"} for an element of a set
 */
record PathElement(String text) implements Comparable<PathElement> {

    private static final String ORDER = "fkvi";
    private static final Comparator<PathElement> COMPARATOR =
            Comparator.<PathElement>comparingInt(each -> ORDER.indexOf(each.text.charAt(0)))
                    .thenComparing(PathElement::text);

    PathElement {
        if (text.length() < 2 || ORDER.indexOf(text.charAt(0)) < 0 || text.charAt(1) != ':') {
            throw new IllegalArgumentException("no path element: " + text);
        }
    }

    static PathElement field(String name) {
        return new PathElement("f:" + name);
    }

    /**
     * Returns the path element that identifies a list item. A missing key takes its default value.
     *
     * @param list the schema of the list, which must not be atomic
     * @throws IllegalArgumentException if the item has none of the key fields
     */
    static PathElement ofItem(Schema list, JsonNode item) {
        if (list.listType() == ListType.SET) {
            return new PathElement("v:" + GoJson.escaped(normalize(item)));
        }
        ObjectNode key = Json.object();
        for (String name : new TreeSet<>(list.listMapKeys())) {
            JsonNode value = keyValue(list.items(), name, item);
            if (value != null) {
                key.set(name, value);
            }
        }
        if (key.isEmpty()) {
            throw new IllegalArgumentException(
                    "associative list with keys has an element that omits key field "
                            + list.listMapKeys().stream()
                                    .map(name -> '"' + name + '"')
                                    .collect(Collectors.joining(", "))
                            + " (and doesn't have default value)");
        }
        return new PathElement("k:" + GoJson.escaped(key));
    }

    private static @Nullable JsonNode keyValue(@Nullable Schema items, String name, JsonNode item) {
        JsonNode value = item.get(name);
        if (value != null) {
            return normalize(value);
        }
        Schema field = items == null ? null : items.property(name);
        if (items == null || field == null) {
            return null;
        }
        if (items.definition().endsWith(".LocalObjectReference")) {
            return StringNode.valueOf(""); // the default of its name
        }
        // In upstream's schemas, a field that Go always writes defaults to its zero value.
        return field.defaultValue() == null ? items.zeroValues().get(name) : field.defaultValue();
    }

    /** Normalizes numbers so that 1.0 and 1 are the same key. */
    private static JsonNode normalize(JsonNode value) {
        return value.isNumber() && value.decimalValue().stripTrailingZeros().scale() <= 0
                ? Json.number(value.decimalValue().longValue())
                : value;
    }

    /**
     * Formats the element for conflict messages: {@code .name}, {@code [port=80,protocol="TCP"]}.
     */
    String displayName() {
        String rest = text.substring(2);
        return switch (text.charAt(0)) {
            case 'f' -> "." + rest;
            case 'k' ->
                    Json.parse(rest).properties().stream()
                            .map(entry -> entry.getKey() + "=" + entry.getValue())
                            .collect(Collectors.joining(",", "[", "]"));
            case 'v' -> "[=" + rest + "]";
            default -> "[" + rest + "]";
        };
    }

    @Override
    public int compareTo(PathElement other) {
        return COMPARATOR.compare(this, other);
    }
}
