package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/** The ordinary kind with spec and status, whose generation counts the changes of its spec. */
public class SpecStatusStrategy extends StatusStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        super.prepareForCreate(object);
        StrategySteps.firstGeneration(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForUpdate(object, old);
        StrategySteps.countGeneration(object, old);
    }
}
