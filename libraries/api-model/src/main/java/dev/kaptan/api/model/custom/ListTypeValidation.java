package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates {@code x-kubernetes-list-type} and {@code x-kubernetes-map-type} in a CRD schema. */
final class ListTypeValidation {

    private static final String LIST_TYPE = "x-kubernetes-list-type";
    private static final String MAP_TYPE = "x-kubernetes-map-type";
    private static final String KEYS = "x-kubernetes-list-map-keys";

    private final JsonNode schema;
    private final String path;
    private final FieldErrors fieldErrors;

    private ListTypeValidation(JsonNode schema, String path, FieldErrors fieldErrors) {
        this.schema = schema;
        this.path = path;
        this.fieldErrors = fieldErrors;
    }

    static void validate(JsonNode schema, String path, FieldErrors fieldErrors) {
        var rules = new ListTypeValidation(schema, path, fieldErrors);
        if (schema.hasNonNull(MAP_TYPE)) {
            rules.validateExtension(MAP_TYPE, "object", List.of("atomic", "granular"));
        }
        if (schema.hasNonNull(LIST_TYPE)) {
            rules.validateExtension(LIST_TYPE, "array", List.of("atomic", "set", "map"));
        }
        JsonNode items = schema.path("items");
        String type = schema.path(LIST_TYPE).asString("");
        if (!schema.path(KEYS).isEmpty() && !type.equals("map")) {
            rules.typeOrRequired(
                    LIST_TYPE, type, "must be map if x-kubernetes-list-map-keys is non-empty");
        }
        if (type.equals("set") || type.equals("map")) {
            if (items.path("nullable").asBoolean(false)) {
                fieldErrors.forbidden(
                        path + ".items.nullable",
                        "cannot be nullable when x-kubernetes-list-type is " + type);
            }
        }
        if (type.equals("set") && schema.path("type").asString("").equals("array")) {
            rules.validateSetItems(items);
        } else if (type.equals("map")) {
            rules.validateMapItems(items);
        }
    }

    private void validateExtension(String extension, String type, List<String> supported) {
        String found = schema.path("type").asString("");
        if (!found.equals(type)) {
            typeOrRequired("type", found, "must be " + type + " if " + extension + " is specified");
        }
        if (!supported.contains(schema.path(extension).asString(""))) {
            fieldErrors.notSupportedValue(
                    path + "." + extension,
                    ErrorValueFormatter.format(schema.path(extension)),
                    supported);
        }
    }

    private void typeOrRequired(String field, String found, String detail) {
        if (found.isEmpty()) {
            fieldErrors.required(path + "." + field, detail);
        } else {
            fieldErrors.invalid(path + "." + field, found, detail);
        }
    }

    private void validateSetItems(JsonNode items) {
        String detail = "must be atomic as item of a list with x-kubernetes-list-type=set";
        String type = items.path("type").asString("");
        if (type.equals("array") && !items.path(LIST_TYPE).asString("atomic").equals("atomic")) {
            fieldErrors.invalid(
                    path + ".items." + LIST_TYPE, items.path(LIST_TYPE).asString(""), detail);
        } else if (type.equals("object") && !items.path(MAP_TYPE).asString("").equals("atomic")) {
            JsonNode shown = items.path(LIST_TYPE);
            fieldErrors.invalidValue(
                    path + ".items." + MAP_TYPE, ErrorValueFormatter.format(shown), detail);
        }
    }

    private void validateMapItems(JsonNode items) {
        JsonNode keys = schema.path(KEYS);
        if (keys.isEmpty()) {
            fieldErrors.required(
                    path + "." + KEYS, "must not be empty if x-kubernetes-list-type is map");
        }
        if (!items.isObject()) {
            fieldErrors.required(
                    path + ".items", "must have a schema if x-kubernetes-list-type is map");
            return;
        }
        String type = items.path("type").asString("");
        if (!type.equals("object")) {
            fieldErrors.invalid(
                    path + ".items.type",
                    type,
                    "must be object if parent array's x-kubernetes-list-type is map");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (JsonNode key : keys) {
            if (!seen.add(key.asString(""))) {
                fieldErrors.invalidValue(
                        path + "." + KEYS,
                        ErrorValueFormatter.json(keys),
                        "must not contain duplicate entries");
            }
            validateMapKey(items, key.asString(""), keys);
        }
    }

    private void validateMapKey(JsonNode items, String name, JsonNode keys) {
        JsonNode property = items.path("properties").path(name);
        String field = path + ".items.properties[" + name + "]";
        if (property.isMissingNode()) {
            fieldErrors.invalidValue(
                    path + "." + KEYS,
                    ErrorValueFormatter.json(keys),
                    "entries must all be names of item properties");
            return;
        }
        if (List.of("array", "object").contains(property.path("type").asString(""))) {
            fieldErrors.invalid(
                    field + ".type",
                    items.path("type").asString(""),
                    "must be a scalar type if parent array's x-kubernetes-list-type is map");
        }
        boolean required =
                items.path("required")
                        .valueStream()
                        .anyMatch(each -> each.asString("").equals(name));
        if (!required && !property.hasNonNull("default")) {
            fieldErrors.required(
                    field + ".default",
                    "this property is in x-kubernetes-list-map-keys, so it must have a default or"
                            + " be a required property");
        }
        if (property.path("nullable").asBoolean(false)) {
            fieldErrors.forbidden(
                    field + ".nullable",
                    "this property is in x-kubernetes-list-map-keys, so it cannot be nullable");
        }
    }
}
