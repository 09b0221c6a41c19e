package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for a subresource that returns the whole object but accepts changes to only part of
 * it.
 */
public interface SubresourceStrategy {

    /** Restores the fields that the subresource may not change. Modifies {@code object}. */
    void prepare(ObjectNode object, ObjectNode old);

    default void validate(Field object, Field old) {}
}
