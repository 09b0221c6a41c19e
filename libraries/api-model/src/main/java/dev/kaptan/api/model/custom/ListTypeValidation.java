package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates {@code x-kubernetes-list-type} and {@code x-kubernetes-map-type} in a CRD schema. */
final class ListTypeValidation {

    private static final String LIST_TYPE = "x-kubernetes-list-type";
    private static final String MAP_TYPE = "x-kubernetes-map-type";
    private static final String KEYS = "x-kubernetes-list-map-keys";

    private ListTypeValidation() {}

    static void validate(Field schema) {
        if (schema.has(MAP_TYPE)) {
            validateExtension(schema, MAP_TYPE, "object", List.of("atomic", "granular"));
        }
        if (schema.has(LIST_TYPE)) {
            validateExtension(schema, LIST_TYPE, "array", List.of("atomic", "set", "map"));
        }
        Field type = schema.get(LIST_TYPE);
        if (!schema.get(KEYS).isEmpty()) {
            requireValue(type, "map", "must be map if x-kubernetes-list-map-keys is non-empty");
        }
        Field nullable = schema.get("items", "nullable");
        nullable.forbiddenIf(
                nullable.flag() && (type.is("set") || type.is("map")),
                "cannot be nullable when x-kubernetes-list-type is " + type.text());
        if (type.is("set") && schema.get("type").is("array")) {
            validateSetItems(schema.get("items"));
        } else if (type.is("map")) {
            validateMapItems(schema.get("items"), schema.get(KEYS));
        }
    }

    private static void validateExtension(
            Field schema, String extension, String type, List<String> supported) {
        requireValue(
                schema.get("type"), type, "must be " + type + " if " + extension + " is specified");
        Field field = schema.get(extension);
        if (!supported.contains(field.text())) {
            field.notSupported(ErrorValueFormatter.format(field.value()), supported);
        }
    }

    static void requireValue(Field field, String expected, String detail) {
        field.require(detail);
        field.invalidIf(!field.isEmpty() && !field.is(expected), detail);
    }

    private static void validateSetItems(Field items) {
        String detail = "must be atomic as item of a list with x-kubernetes-list-type=set";
        Field listType = items.get(LIST_TYPE);
        if (items.get("type").is("array")) {
            listType.invalidIf(listType.isSet() && !listType.is("atomic"), detail);
        } else if (items.get("type").is("object")) {
            listType.reportedAt(items.get(MAP_TYPE))
                    .invalidIf(!items.get(MAP_TYPE).is("atomic"), detail);
        }
    }

    private static void validateMapItems(Field items, Field keys) {
        keys.require("must not be empty if x-kubernetes-list-type is map");
        if (!items.isObject()) {
            items.required("must have a schema if x-kubernetes-list-type is map");
        } else if (!items.get("type").is("object")) {
            items.get("type")
                    .or("")
                    .invalid("must be object if parent array's x-kubernetes-list-type is map");
        } else {
            Set<String> seen = new HashSet<>();
            for (String key : keys.texts()) {
                if (!seen.add(key)) {
                    keys.invalidValue(
                            ErrorValueFormatter.json(keys.value()),
                            "must not contain duplicate entries");
                }
                validateMapKey(items, key, keys);
            }
        }
    }

    private static void validateMapKey(Field items, String name, Field keys) {
        Field property = items.get("properties").key(name);
        if (!property.isSet()) {
            keys.invalidValue(
                    ErrorValueFormatter.json(keys.value()),
                    "entries must all be names of item properties");
            return;
        }
        Field type = property.get("type");
        if (type.is("array") || type.is("object")) {
            type.invalid(
                    items.get("type").text(),
                    "must be a scalar type if parent array's x-kubernetes-list-type is map");
        }
        property.get("default")
                .requiredIf(
                        !items.get("required").texts().contains(name) && !property.has("default"),
                        "this property is in x-kubernetes-list-map-keys, so it must have a default"
                                + " or be a required property");
        property.get("nullable")
                .forbiddenIf(
                        property.get("nullable").flag(),
                        "this property is in x-kubernetes-list-map-keys, so it cannot be nullable");
    }
}
