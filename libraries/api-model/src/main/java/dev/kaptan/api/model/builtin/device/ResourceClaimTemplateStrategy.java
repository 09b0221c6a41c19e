package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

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
    public void validateCreate(Field template) {
        ObjectMetaValidation.validateTemplate(template.get("spec", "metadata"));
        ResourceClaimValidation.validate(template.get("spec", "spec"));
    }

    @Override
    public void validateUpdate(Field template, Field old) {
        template.get("spec").requireUnchanged(old.get("spec"));
    }
}
