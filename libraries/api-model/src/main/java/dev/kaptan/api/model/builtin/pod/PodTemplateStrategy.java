package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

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
    public List<Cause> validateCreate(ObjectNode object) {
        var errors = new FieldErrors();
        PodTemplateValidation.validate(object.path("template"), "template", errors);
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode object, ObjectNode old) {
        return validateCreate(object);
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return PodWarnings.ofTemplate(object, old, "template");
    }
}
