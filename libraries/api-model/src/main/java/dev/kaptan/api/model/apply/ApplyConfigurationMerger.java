package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.Schema.ListType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Merges an apply configuration into an object without tracking field ownership, as
 * MutatingAdmissionPolicies do (KEP-3962). The configuration must not contain atomic lists or maps,
 * because replacing one would delete the entries that the configuration omits.
 */
public final class ApplyConfigurationMerger {

    private ApplyConfigurationMerger() {}

    /**
     * Returns the merged object without modifying the inputs.
     *
     * @param config a configuration in the object's API version
     * @throws IllegalArgumentException with upstream's message if the configuration does not match
     *     the schema
     */
    public static ObjectNode merge(ObjectNode object, ObjectNode config, Schema schema) {
        try {
            ApplyConfigurationValidator.validate(config, schema);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "failed to convert patch object to typed object: " + e.getMessage(), e);
        }
        var atomic = new ArrayList<String>();
        findAtomic(config, schema, "", atomic);
        if (!atomic.isEmpty()) {
            throw new IllegalArgumentException(
                    "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: "
                            + String.join(", ", atomic));
        }
        return StructuredMerge.merge(object, config, schema);
    }

    private static void findAtomic(
            JsonNode value, @Nullable Schema schema, String path, List<String> found) {
        if (schema == null) {
            return;
        }
        if (value.isObject()) {
            if (OwnershipGranularity.of(schema, value, null) == OwnershipGranularity.LEAF) {
                found.add(path);
            }
            value.forEachEntry((name, field) ->
                    findAtomic(
                            field,
                            OwnershipGranularity.field(schema, name),
                            path + "." + name,
                            found));
        } else if (value.isArray()) {
            if (schema.listType() == ListType.ATOMIC) {
                found.add(path);
            }
            for (int index = 0; index < value.size(); index++) {
                findAtomic(value.get(index), schema.items(), path + "[" + index + "]", found);
            }
        }
    }
}
