package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for ResourceClaims, based on upstream's registry/resource/resourceclaim. */
public final class ResourceClaimStrategy extends StatusStrategy {
    private final KubernetesRelease release;

    public ResourceClaimStrategy(KubernetesRelease release) {
        this.release = release;
    }

    @Override
    public void applyDefaults(ObjectNode claim) {
        DeviceRequestDefaults.applyDefaults(claim.path("spec"));
    }

    @Override
    public void validateCreate(Field claim) {
        ResourceClaimValidation.validate(claim.get("spec"));
    }

    @Override
    public void validateUpdate(Field claim, Field old) {
        claim.get("spec").requireUnchanged(old.get("spec"));
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }

    @Override
    public void validateStatusUpdate(Field claim, Field old) {
        ResourceClaimStatusValidation.validate(claim, old);
    }

    @Override
    public List<String> resetFields(String subresource) {
        return !subresource.isEmpty() && release.isAtLeast(KubernetesRelease.V1_35)
                ? List.of("metadata", "spec")
                : super.resetFields(subresource);
    }
}
