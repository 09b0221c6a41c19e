package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for ResourceClaimTemplates, based on upstream's
 * registry/resource/resourceclaimtemplate.
 */
public final class ResourceClaimTemplateStrategy implements KindStrategy {

    @Override
    public void applyDefaults(ObjectNode template) {
        DeviceRequestDefaults.applyDefaults(template.path("spec").path("spec"));
    }

    @Override
    public List<Cause> validateCreate(ObjectNode template) {
        var errors = new FieldErrors();
        ObjectMetaValidation.validateTemplate(
                new Field(template, "", errors).get("spec", "metadata"));
        errors.addAll(
                ResourceClaimValidation.validate(Json.at(template, "spec", "spec"), "spec.spec"));
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode template, ObjectNode old) {
        var errors = new FieldErrors();
        if (!SemanticEquality.isEqual(template.path("spec"), old.path("spec"))) {
            errors.immutable("spec", template.path("spec"));
        }
        return errors.causes();
    }
}
