package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;

/** Finds the default StorageClass or IngressClass for objects that specify none. */
final class DefaultClassResolver {

    private static final Comparator<ObjectNode> PREFERRED =
            Comparator.comparing(
                            (ObjectNode each) -> Json.text(each, "metadata", "creationTimestamp"))
                    .reversed()
                    .thenComparing(MetadataFields::name);

    private DefaultClassResolver() {}

    /**
     * Returns the name of the newest class whose annotation is {@code true}, breaking ties by name
     * as upstream does, or null if there is none.
     *
     * @param classes null if the server does not serve the kind
     */
    static @Nullable String find(@Nullable ServedResource classes, String annotation) {
        if (classes == null) {
            return null;
        }
        // Uses a consistent read, because the class is often created just before the object that
        // uses it.
        return classes.cache().consistent().all(classes.prefix("")).stream()
                .map(CachedObject::tree)
                .filter(each ->
                        Json.text(each, "metadata", "annotations", annotation).equals("true"))
                .min(PREFERRED)
                .map(MetadataFields::name)
                .orElse(null);
    }
}
