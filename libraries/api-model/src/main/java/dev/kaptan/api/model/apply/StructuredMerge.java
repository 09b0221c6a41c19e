package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashSet;
import java.util.Set;

/** Lays an applied configuration over an object: leaves of the configuration win. */
final class StructuredMerge {

    private StructuredMerge() {}

    /**
     * @throws IllegalArgumentException where an item of a list lacks its keys, or two have the same
     */
    static ObjectNode of(ObjectNode live, ObjectNode config, @Nullable Schema schema) {
        return value(live, config, schema) instanceof ObjectNode merged ? merged : Json.object();
    }

    /** The merged value, null where nothing is left. */
    static @Nullable JsonNode value(
            @Nullable JsonNode live, @Nullable JsonNode config, @Nullable Schema schema) {
        OwnershipGranularity shape = OwnershipGranularity.of(schema, live, config);
        if (shape == OwnershipGranularity.LEAF || empty(live) && empty(config)) {
            return config == null ? live : config;
        }
        return shape == OwnershipGranularity.MAP || schema == null
                ? fields(live, config, schema)
                : new KeyedListMerger(schema, live, config).merged();
    }

    private static boolean empty(@Nullable JsonNode value) {
        return value == null || value.isNull() || value.isEmpty();
    }

    private static @Nullable JsonNode fields(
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
                    value(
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
