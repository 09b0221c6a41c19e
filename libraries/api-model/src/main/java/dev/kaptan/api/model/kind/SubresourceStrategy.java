package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for a subresource that returns the whole object but accepts changes to only part of
 * it.
 */
public interface SubresourceStrategy {

    /** Restores the fields that the subresource may not change. Modifies {@code object}. */
    void prepare(ObjectNode object, ObjectNode old);

    default List<Cause> validate(ObjectNode object, ObjectNode old) {
        return List.of();
    }
}
