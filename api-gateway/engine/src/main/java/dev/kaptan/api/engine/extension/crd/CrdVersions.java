package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.custom.CustomResourceSchema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * All versions of one definition, also those that are not served: objects may be stored in them.
 *
 * @param storage {@code apiVersion} of the version in which objects are written
 * @param rules of each version by its {@code apiVersion}
 */
record CrdVersions(
        String group, String storage, Map<String, CustomResourceSchema> rules, CustomResourceConverter conversion) {

    CrdVersions {
        rules = Map.copyOf(rules);
    }

    /**
     * @param apiVersion of a version that the definition has
     */
    CustomResourceSchema rulesOf(String apiVersion) {
        return Objects.requireNonNull(rules.get(apiVersion), apiVersion);
    }

    private @Nullable CustomResourceSchema rulesOf(ObjectNode object) {
        return rules.get(object.path("apiVersion").asString(""));
    }

    /**
     * Prunes and defaults a stored object as its own version says today. Changes {@code stored}.
     *
     * @return whether anything changed
     */
    boolean revise(ObjectNode stored) {
        CustomResourceSchema schema = rulesOf(stored);
        if (schema == null) {
            return false;
        }
        boolean pruned = !schema.prune(stored).isEmpty();
        return schema.applyDefaults(stored) || pruned;
    }

    ObjectNode convert(ObjectNode object, String apiVersion) {
        return convert(List.of(object), apiVersion).getFirst();
    }

    /** The objects in a version, in their order; those that are in it already stay as they are. */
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
