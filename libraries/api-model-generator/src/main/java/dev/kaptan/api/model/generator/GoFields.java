package dev.kaptan.api.model.generator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows how Go encodes the empty value of each field, from {@code go-fields.txt}. A field that is
 * newer than that table follows the API conventions: it is always written if it is required,
 * omitted when empty if it is a list or map, and otherwise a pointer.
 */
final class GoFields {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> SECTIONS = Set.of("metadata", "spec", "status");

    private record Encoding(boolean isPointer, boolean isAlwaysWritten) {}

    private final Map<String, Encoding> byField = new HashMap<>();
    private final Map<String, ObjectNode> definitions;

    /**
     * @param more further lines in the format of the table
     */
    GoFields(Path table, List<String> more, Map<String, ObjectNode> definitions) {
        more.forEach(this::read);
        this.definitions = definitions;
        try {
            Files.readAllLines(table).stream()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(this::read);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + table, e);
        }
    }

    private void read(String line) {
        var words = List.of(line.split(" "));
        for (String field : words.subList(1, words.size())) {
            byField.put(
                    words.getFirst() + "." + field.replaceAll("[*!]", ""),
                    new Encoding(field.contains("*"), field.endsWith("!")));
        }
    }

    private Encoding encoding(String definition, String field) {
        var known = byField.get(definition + "." + field);
        if (known != null) {
            return known;
        }
        JsonNode schema = definitions.getOrDefault(definition, NODES.objectNode());
        JsonNode property = schema.path("properties").path(field);
        boolean isKind = schema.has("x-kubernetes-group-version-kind");
        boolean isRequired =
                schema.path("required")
                        .valueStream()
                        .anyMatch(name -> name.asString().equals(field));
        if (isRequired || isKind && SECTIONS.contains(field)) {
            return new Encoding(false, true);
        }
        return new Encoding(
                !isKind && !property.has("items") && !property.has("additionalProperties"), false);
    }

    /**
     * Returns whether a zero value on the wire is kept. Protobuf does not tell it from an omitted
     * one.
     */
    boolean keepsZero(String definition, String field) {
        var encoding = encoding(definition, field);
        return encoding.isPointer() || encoding.isAlwaysWritten();
    }

    /**
     * Adds {@code x-kaptan-omitempty}, the fields that are omitted when empty, and {@code
     * x-kaptan-zero}, the values of those that are always written.
     *
     * @param keptWhenEmpty lists and maps that upstream rejects when they are empty, but not when
     *     they are unset
     */
    void describe(String definition, ObjectNode schema, JsonNode keptWhenEmpty) {
        schema.path("properties")
                .forEachEntry((field, property) -> {
                    var encoding = encoding(definition, field);
                    if (encoding.isAlwaysWritten()) {
                        schema.withObjectProperty("x-kaptan-zero")
                                .set(
                                        field,
                                        encoding.isPointer() ? NODES.nullNode() : zero(property));
                    } else if (encoding.isPointer() && defaultsToZero(property)) {
                        schema.withObjectProperty("x-kaptan-zero").set(field, zero(property));
                    } else if (!encoding.isPointer()
                            && keptWhenEmpty
                                    .valueStream()
                                    .noneMatch(name -> name.asString().equals(field))) {
                        schema.withArrayProperty("x-kaptan-omitempty").add(field);
                    }
                });
    }

    /**
     * Such a field is also added to a stored object that lacks it, before an update compares it.
     */
    private static boolean defaultsToZero(JsonNode property) {
        return !property.has("x-kaptan-unpublished-default")
                && property.path("default").equals(NODES.booleanNode(false));
    }

    private static JsonNode zero(JsonNode property) {
        String reference = property.path("$ref").asString("");
        if (!reference.isEmpty()) {
            return switch (OpenApiDefinitionNames.simpleName(reference)) {
                case "Time", "MicroTime", "RawExtension", "JSON" -> NODES.nullNode();
                case "Quantity" -> NODES.stringNode("0");
                case "IntOrString" -> NODES.numberNode(0);
                default -> NODES.objectNode();
            };
        }
        return switch (property.path("type").asString("")) {
            case "string" -> property.has("format") ? NODES.nullNode() : NODES.stringNode("");
            case "integer", "number" -> NODES.numberNode(0);
            case "boolean" -> NODES.booleanNode(false);
            default -> NODES.nullNode();
        };
    }
}
