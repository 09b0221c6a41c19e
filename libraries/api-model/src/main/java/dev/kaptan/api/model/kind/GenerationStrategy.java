package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for kinds without a status whose generation increments on every change outside the
 * metadata.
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
