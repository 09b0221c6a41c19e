package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Merges an applied configuration into an object. Where both set a value, the configuration wins.
 */
final class StructuredMerge {

    private StructuredMerge() {}

    /**
     * Returns the live object with the configuration merged in.
     *
     * @throws IllegalArgumentException if a list item lacks its keys or two items have the same key
     */
    static ObjectNode merge(ObjectNode live, ObjectNode config, @Nullable Schema schema) {
        return mergeValue(live, config, schema) instanceof ObjectNode merged
                ? merged
                : Json.object();
    }

    /** Returns the merged value, or null if it is empty. */
    static @Nullable JsonNode mergeValue(
            @Nullable JsonNode live, @Nullable JsonNode config, @Nullable Schema schema) {
        OwnershipGranularity ownershipGranularity = OwnershipGranularity.of(schema, live, config);
        if (ownershipGranularity == OwnershipGranularity.LEAF || isEmpty(live) && isEmpty(config)) {
            return config == null ? live : config;
        }
        if (ownershipGranularity == OwnershipGranularity.MAP
                && config != null
                && !config.isNull()
                && !config.isObject()) {
            return config; // A field without a schema ceases to be a map.
        }
        return ownershipGranularity == OwnershipGranularity.MAP || schema == null
                ? mergeFields(live, config, schema)
                : new KeyedListMerger(schema, live, config).merged();
    }

    private static boolean isEmpty(@Nullable JsonNode value) {
        return value == null || value.isNull() || value.isEmpty();
    }

    private static @Nullable JsonNode mergeFields(
            @Nullable JsonNode live, @Nullable JsonNode config, @Nullable Schema schema) {
        Set<String> names = new LinkedHashSet<>();
        if (live != null) {
            names.addAll(live.propertyNames());
        }
        if (config != null) {
            names.addAll(config.propertyNames());
        }
        ObjectNode merged = Json.object();
        for (String name : names) {
            JsonNode child =
                    mergeValue(
                            live == null ? null : live.get(name),
                            config == null ? null : config.get(name),
                            OwnershipGranularity.field(schema, name));
            if (child != null) {
                merged.set(name, child);
            }
        }
        return merged.isEmpty() ? null : merged;
    }
}
