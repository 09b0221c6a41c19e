package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.GoValueFormatter;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.Schema.ListType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Validates an apply configuration: all fields are declared and have the right type, and list items
 * have distinct keys. The messages match upstream's structured-merge-diff.
 */
final class ApplyConfigurationValidator {

    private final List<String> errors = new ArrayList<>();

    private ApplyConfigurationValidator() {}

    /**
     * Validates an apply configuration against its schema.
     *
     * @throws IllegalArgumentException listing every error with its path
     */
    static void validate(JsonNode config, Schema schema) {
        var check = new ApplyConfigurationValidator();
        check.validateValue(config, schema, "");
        if (check.errors.size() == 1) {
            throw new IllegalArgumentException(check.errors.getFirst());
        }
        if (!check.errors.isEmpty()) {
            throw new IllegalArgumentException("errors:\n  " + String.join("\n  ", check.errors));
        }
    }

    private void validateValue(JsonNode value, @Nullable Schema schema, String path) {
        if (schema == null || value.isNull() || schema.intOrString()) {
            return;
        }
        switch (schema.type()) {
            case OBJECT -> validateObject(value, schema, path);
            case ARRAY -> validateList(value, schema, path);
            case INTEGER, NUMBER ->
                    expect(
                            value.isNumber(),
                            "numeric (int or float)",
                            GoValueFormatter.typeOf(value),
                            path);
            case BOOLEAN -> expect(value.isBoolean(), "boolean", boxed(value), path);
            case STRING -> {
                boolean free = schema.definition().endsWith(".Quantity");
                expect(
                        value.isString() || free,
                        "string",
                        "&value.valueUnstructured{Value:" + value + "}",
                        path);
            }
            case ANY -> {}
        }
    }

    private void expect(boolean fits, String expected, String found, String path) {
        if (!fits) {
            errors.add(path + ": expected " + expected + ", got " + found);
        }
    }

    private static String boxed(JsonNode value) {
        return "&{" + GoValueFormatter.of(value) + "}";
    }

    private void validateObject(JsonNode value, Schema schema, String path) {
        if (!value.isObject()) {
            expect(false, "map", boxed(value), path);
            return;
        }
        for (var entry : value.properties()) {
            String place = path + "." + entry.getKey();
            Schema field = OwnershipGranularity.field(schema, entry.getKey());
            if (field != null) {
                validateValue(entry.getValue(), field, place);
            } else if (!schema.preservesUnknownFields()) {
                errors.add(place + ": field not declared in schema");
            }
        }
    }

    private void validateList(JsonNode value, Schema schema, String path) {
        if (!value.isArray()) {
            expect(false, "list", boxed(value), path);
            return;
        }
        Set<PathElement> seen = new HashSet<>();
        for (int i = 0; i < value.size(); i++) {
            String place = path + "[" + i + "]";
            if (schema.listType() != ListType.ATOMIC) {
                PathElement element = element(schema, value.get(i), i, path);
                if (element == null) {
                    return; // Upstream reports only the first element without a key.
                }
                if (!seen.add(element)) {
                    errors.add(path + ": duplicate entries for key " + element.displayName());
                }
                place = path + element.displayName();
            }
            validateValue(value.get(i), schema.items(), place);
        }
    }

    private @Nullable PathElement element(Schema schema, JsonNode item, int index, String path) {
        if (schema.listType() == ListType.SET && item.isContainer()) {
            errors.add(
                    "%s: element %d: %s"
                            .formatted(
                                    path,
                                    index,
                                    item.isObject()
                                            ? "associative list without keys has an element that's"
                                                    + " a map type"
                                            : "not supported: associative list with lists as"
                                                    + " elements"));
            return null;
        }
        try {
            return PathElement.ofItem(schema, item);
        } catch (IllegalArgumentException e) {
            var keys = new TreeSet<>(schema.listMapKeys()).stream().map(key -> '"' + key + '"');
            errors.add(
                    "%s: element %d: associative list with keys has an element that omits all key fields [%s] (and doesn't have default values for any key fields)"
                            .formatted(path, index, String.join(" ", keys.toList())));
            return null;
        }
    }
}
