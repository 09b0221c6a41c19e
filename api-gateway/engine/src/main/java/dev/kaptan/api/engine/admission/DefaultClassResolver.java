package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;

/** The class that objects get which name none. */
final class DefaultClassResolver {

    private static final Comparator<ObjectNode> PREFERRED =
            Comparator.comparing(
                            (ObjectNode each) -> Json.text(each, "metadata", "creationTimestamp"))
                    .reversed()
                    .thenComparing(MetadataFields::name);

    private DefaultClassResolver() {}

    /**
     * The name of the newest class whose annotation is {@code true}, and of several that are as old
     * the first by name, as upstream; null where there is none.
     *
     * @param classes null where the server does not know the kind
     */
    static @Nullable String among(@Nullable ServedResource classes, String annotation) {
        if (classes == null) {
            return null;
        }
        // One that was made a moment ago counts: manifests have a class and its first user.
        return classes.cache().consistent().all(classes.prefix("")).stream()
                .map(CachedObject::tree)
                .filter(each ->
                        Json.text(each, "metadata", "annotations", annotation).equals("true"))
                .min(PREFERRED)
                .map(MetadataFields::name)
                .orElse(null);
    }
}
