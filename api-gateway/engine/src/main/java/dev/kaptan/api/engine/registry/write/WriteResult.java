package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.registry.StoredObject;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The result of a successful write.
 *
 * @param created whether the object was created
 * @param warnings the warnings for the client
 */
public record WriteResult(StoredObject stored, boolean created, List<String> warnings) {

    public WriteResult {
        warnings = List.copyOf(warnings);
    }

    public ObjectNode object() {
        return stored.object();
    }

    /** Returns the HTTP status: 201 for a creation, otherwise 200. */
    int code() {
        return created ? 201 : 200;
    }
}
