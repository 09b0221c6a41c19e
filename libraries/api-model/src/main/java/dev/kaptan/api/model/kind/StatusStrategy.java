package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/**
 * The kind whose status has a path of its own: status is dropped on creation and kept on updates,
 * and a status update changes nothing else but metadata.
 */
public class StatusStrategy implements KindStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        Lifecycle.resetStatus(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        Lifecycle.keep(object, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        Lifecycle.keep(object, old, "spec");
        Lifecycle.keepMetadata(object, old, "labels");
        Lifecycle.keepMetadata(object, old, "generation");
    }
}
