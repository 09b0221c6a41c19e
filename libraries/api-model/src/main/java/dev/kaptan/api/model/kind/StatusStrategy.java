package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for kinds with a status subresource. A create drops the status, an update keeps the
 * old status, and a status update changes only the status and metadata.
 */
public class StatusStrategy implements KindStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        KindStrategySupport.resetStatus(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        KindStrategySupport.restoreField(object, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        KindStrategySupport.restoreField(object, old, "spec");
    }
}
