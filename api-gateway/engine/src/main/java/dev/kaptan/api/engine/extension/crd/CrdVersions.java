package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.custom.CustomResourceSchema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * All versions of one CRD, including unserved ones, in which objects may still be stored.
 *
 * @param storage the {@code apiVersion} of the storage version
 * @param rules the schema of each version by {@code apiVersion}
 */
record CrdVersions(
        String group,
        String storage,
        Map<String, CustomResourceSchema> rules,
        CustomResourceConverter conversion) {

    CrdVersions {
        rules = Map.copyOf(rules);
    }

    /** Returns the schema of a version, which the CRD must define. */
    CustomResourceSchema rulesOf(String apiVersion) {
        return Objects.requireNonNull(rules.get(apiVersion), apiVersion);
    }

    private @Nullable CustomResourceSchema rulesOf(ObjectNode object) {
        return rules.get(object.path("apiVersion").asString(""));
    }

    /**
     * Prunes and defaults {@code stored} in place, using the current schema of its own version.
     *
     * @return whether anything changed
     */
    boolean revise(ObjectNode stored) {
        CustomResourceSchema schema = rulesOf(stored);
        return schema != null && schema.coerce(stored);
    }

    ObjectNode convert(ObjectNode object, String apiVersion) {
        return convert(List.of(object), apiVersion).getFirst();
    }

    /**
     * Converts the objects to a version, preserving their order. Objects already in that version
     * are unchanged.
     */
    List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
        var others = objects.stream().filter(each -> !isIn(each, apiVersion)).toList();
        if (others.isEmpty()) {
            return objects;
        }
        var converted = conversion.convert(others, apiVersion).iterator();
        var result = new ArrayList<ObjectNode>(objects.size());
        for (ObjectNode object : objects) {
            result.add(isIn(object, apiVersion) ? object : pruned(converted.next()));
        }
        return result;
    }

    private static boolean isIn(ObjectNode object, String apiVersion) {
        return object.path("apiVersion").asString("").equals(apiVersion);
    }

    private ObjectNode pruned(ObjectNode object) {
        CustomResourceSchema schema = rulesOf(object);
        if (schema != null) {
            schema.prune(object);
        }
        return object;
    }
}
