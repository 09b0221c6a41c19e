package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.registry.StoredObject;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A write that succeeded.
 *
 * @param created whether there was no object before
 * @param warnings for the client
 */
public record WriteResult(StoredObject stored, boolean created, List<String> warnings) {

    public WriteResult {
        warnings = List.copyOf(warnings);
    }

    public ObjectNode object() {
        return stored.object();
    }

    /** The code of the answer: 201 for a creation. */
    int code() {
        return created ? 201 : 200;
    }
}
