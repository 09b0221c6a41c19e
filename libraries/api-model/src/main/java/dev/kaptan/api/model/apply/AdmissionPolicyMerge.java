package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.Schema.ListType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Merges a configuration into an object without owners of fields, as MutatingAdmissionPolicies do
 * (KEP-3962). What is replaced as a whole may not be in the configuration: it would delete what it
 * does not name.
 */
public final class AdmissionPolicyMerge {

    private AdmissionPolicyMerge() {}

    /**
     * The merged object; the inputs stay as they are.
     *
     * @param config in the object's version
     * @throws IllegalArgumentException in upstream's words where the configuration does not fit
     */
    public static ObjectNode of(ObjectNode object, ObjectNode config, Schema schema) {
        try {
            ApplyConfigurationValidator.require(config, schema);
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
        return StructuredMerge.of(object, config, schema);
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
                    findAtomic(field, OwnershipGranularity.field(schema, name), path + "." + name, found));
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
