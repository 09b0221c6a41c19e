package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Rules of a subresource that shows its object and takes changes of a part of it. */
public interface SubresourceStrategy {

    /** Keeps everything but the part. Changes {@code object}. */
    void prepare(ObjectNode object, ObjectNode old);

    default List<Cause> validate(ObjectNode object, ObjectNode old) {
        return List.of();
    }
}
