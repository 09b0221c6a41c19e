package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/**
 * The kind whose status has a path of its own: status is dropped on creation and kept on updates,
 * and a status update changes nothing else but metadata.
 */
public class StatusStrategy implements KindStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        StrategySteps.resetStatus(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        StrategySteps.keep(object, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        StrategySteps.keep(object, old, "spec");
        StrategySteps.keepMetadata(object, old, "labels");
        StrategySteps.keepMetadata(object, old, "generation");
    }
}
