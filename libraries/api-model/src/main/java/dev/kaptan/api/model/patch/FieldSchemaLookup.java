package dev.kaptan.api.model.patch;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

/** Looks up the schema of a field in its parent's schema, returning null if it is unknown. */
final class FieldSchemaLookup {

    private FieldSchemaLookup() {}

    static @Nullable Schema field(@Nullable Schema parent, String name) {
        if (parent == null) {
            return null;
        }
        Schema declared = parent.property(name);
        return declared != null ? declared : parent.additionalProperties();
    }
}
