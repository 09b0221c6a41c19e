package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for PodTemplate objects. */
public final class PodTemplateStrategy implements KindStrategy {

    @Override
    public void applyDefaults(ObjectNode object) {
        if (object.path("template").get("spec") instanceof ObjectNode spec) {
            PodDefaults.applyToTemplate(spec);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        KindStrategySupport.initGeneration(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        KindStrategySupport.bumpGenerationIfChanged(object, old);
    }

    @Override
    public void validateCreate(Field object) {
        PodTemplateValidation.validate(object.get("template"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return PodWarnings.ofTemplate(object, old, "template");
    }
}
