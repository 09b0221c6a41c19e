package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for kinds with a status subresource. A create drops the status, an update keeps the
 * old status, and a status update changes only the status and metadata.
 */
public class StatusStrategy implements KindStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        StrategySteps.resetStatus(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        StrategySteps.restoreField(object, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        StrategySteps.restoreField(object, old, "spec");
        StrategySteps.restoreMetadataField(object, old, "labels");
        StrategySteps.restoreMetadataField(object, old, "generation");
    }
}
