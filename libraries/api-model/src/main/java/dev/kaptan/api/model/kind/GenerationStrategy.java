package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/** The kind without status whose generation counts the changes of everything but metadata. */
public class GenerationStrategy implements KindStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        StrategySteps.firstGeneration(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        StrategySteps.countGeneration(object, old);
    }
}
