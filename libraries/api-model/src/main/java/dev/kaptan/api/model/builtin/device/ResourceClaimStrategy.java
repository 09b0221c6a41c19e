package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for ResourceClaims, based on upstream's registry/resource/resourceclaim. */
public final class ResourceClaimStrategy extends StatusStrategy {

    @Override
    public void applyDefaults(ObjectNode claim) {
        DeviceRequestDefaults.applyDefaults(claim.path("spec"));
    }

    @Override
    public List<Cause> validateCreate(ObjectNode claim) {
        return ResourceClaimValidation.validate(claim.path("spec"), "spec");
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode claim, ObjectNode old) {
        var errors = new FieldErrors();
        if (!SemanticEquality.isEqual(claim.path("spec"), old.path("spec"))) {
            errors.immutable("spec", claim.path("spec"));
        }
        return errors.causes();
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode claim, ObjectNode old) {
        return ResourceClaimStatusValidation.validate(claim, old);
    }
}
