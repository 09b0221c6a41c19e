package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for ordinary kinds with a spec and a status. The generation increments when the spec
 * changes.
 */
public class SpecStatusStrategy extends StatusStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        super.prepareForCreate(object);
        KindStrategySupport.initGeneration(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForUpdate(object, old);
        KindStrategySupport.bumpGenerationIfChanged(object, old);
    }
}
