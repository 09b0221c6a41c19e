package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.custom.CrdValidator;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

/**
 * The strategy for CustomResourceDefinitions. The status records every version that objects were
 * ever stored in, and deletion waits until all custom resources are gone.
 */
public final class CrdStrategy extends SpecStatusStrategy {

    /** The finalizer that keeps a CRD until all its custom resources are deleted. */
    public static final String CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io";

    private final CrdValidator rules;

    private final KubernetesRelease release;

    public CrdStrategy(CrdValidator rules, KubernetesRelease release) {
        this.release = release;
        this.rules = rules;
    }

    @Override
    public void applyDefaults(ObjectNode crd) {
        rules.applyDefaults(crd);
    }

    @Override
    public void validateCreate(Field crd) {
        rules.validateCreate(crd);
    }

    @Override
    public void validateUpdate(Field crd, Field old) {
        rules.validateUpdate(crd, old);
    }

    @Override
    public List<String> warnings(ObjectNode crd, @Nullable ObjectNode old) {
        return rules.warnings(crd, old, release);
    }

    @Override
    public void prepareForCreate(ObjectNode crd) {
        super.prepareForCreate(crd);
        ObjectNode status = crd.putObject("status");
        status.putObject("acceptedNames").put("kind", "").put("plural", "");
        status.putArray("conditions");
        status.putArray("storedVersions");
        rules.recordStorageVersion(crd);
    }

    @Override
    public void prepareForUpdate(ObjectNode crd, ObjectNode old) {
        super.prepareForUpdate(crd, old);
        rules.recordStorageVersion(crd);
    }

    /** Restores the old spec but not the metadata, because status updates remove CRD finalizers. */
    @Override
    public void prepareForStatusUpdate(ObjectNode crd, ObjectNode old) {
        KindStrategySupport.restoreField(crd, old, "spec");
    }

    @Override
    public void validateStatusUpdate(Field crd, Field old) {
        rules.validateStatusUpdate(crd);
    }

    /**
     * Adds the cleanup finalizer and the Terminating condition, without incrementing the
     * generation.
     */
    @Override
    public boolean recordsDeletionGracePeriod() {
        return false;
    }

    @Override
    public void prepareForDeletion(ObjectNode crd, ObjectNode old, Instant now) {
        KindStrategySupport.restoreMetadataField(crd, old, "generation");
        ObjectNode metadata = Json.ensureObject(crd, "metadata");
        ArrayNode finalizers =
                metadata.get("finalizers") instanceof ArrayNode known
                        ? known
                        : metadata.putArray("finalizers");
        if (finalizers.valueStream().map(JsonNode::asString).noneMatch(CLEANUP_FINALIZER::equals)) {
            finalizers.add(CLEANUP_FINALIZER);
        }
        new JsonStatusCondition(
                        JsonStatusCondition.TERMINATING,
                        true,
                        "InstanceDeletionPending",
                        "CustomResourceDefinition marked for deletion; CustomResource deletion will"
                                + " begin soon")
                .setOn(crd, now);
    }

    @Override
    public boolean requiresQualifiedFinalizers() {
        return false;
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }
}
