package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for kinds that have a generation but no status. Any change outside the metadata
 * increments the generation.
 */
public class GenerationStrategy implements KindStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        KindStrategySupport.initGeneration(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        KindStrategySupport.bumpGenerationIfChanged(object, old);
    }
}
