package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.schema.Schema.ListType;
import dev.kaptan.api.model.schema.Schema.ValueType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The attributes that one schema declares itself, excluding those of a referenced schema. */
record SchemaAttributes(
        ValueType type,
        String format,
        String definition,
        Map<String, Schema> properties,
        @Nullable Schema items,
        @Nullable Schema additionalProperties,
        List<JsonNode> enumeration,
        @Nullable JsonNode defaultValue,
        boolean intOrString,
        boolean preservesUnknownFields,
        ListType listType,
        List<String> listMapKeys,
        Set<String> patchStrategies,
        String patchMergeKey,
        String mapType,
        Set<String> omittedWhenEmpty,
        Map<String, JsonNode> zeroValues) {

    SchemaAttributes {
        properties =
                properties.isEmpty()
                        ? Map.of()
                        : Collections.unmodifiableMap(new LinkedHashMap<>(properties));

        enumeration = List.copyOf(enumeration);
        listMapKeys = List.copyOf(listMapKeys);
        patchStrategies = Set.copyOf(patchStrategies);
        omittedWhenEmpty = Set.copyOf(omittedWhenEmpty);
    }
}
