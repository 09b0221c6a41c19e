package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kinds;

/** Provides the built-in Kubernetes kinds. */
public final class BuiltInKinds {

    private BuiltInKinds() {}

    /**
     * Returns all built-in kinds. Only the first call is expensive, and schemas are loaded on first
     * use.
     */
    public static Kinds kinds() {
        return LazyHolder.KINDS;
    }

    private static final class LazyHolder {
        static final Kinds KINDS =
                new Kinds(
                        Json.parse(OpenApiDefinitions.resource("kinds.json"))
                                .valueStream()
                                .map(KindIndexReader::read)
                                .toList());
    }
}
