package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/** The converter of a kind with a single version. */
record SingleVersionConverter(String served, Schema schema) implements ApplyVersionConverter {

    @Override
    public @Nullable TypedObject convert(ObjectNode object, String apiVersion) {
        return apiVersion.equals(served) ? new TypedObject(object, schema) : null;
    }
}
