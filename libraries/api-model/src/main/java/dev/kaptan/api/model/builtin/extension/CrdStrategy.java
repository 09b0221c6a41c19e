package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.custom.CrdValidator;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.kind.StrategySteps;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

/**
 * CustomResourceDefinitions: the status records every version that objects were ever stored in, and
 * a definition that is deleted waits until its objects are gone.
 */
public final class CrdStrategy extends SpecStatusStrategy {

    /** Holds a definition until all its objects are deleted. */
    public static final String CLEANUP = "customresourcecleanup.apiextensions.k8s.io";

    private final CrdValidator rules;

    public CrdStrategy(CrdValidator rules) {
        this.rules = rules;
    }

    @Override
    public void applyDefaults(ObjectNode definition) {
        rules.applyDefaults(definition);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode definition) {
        return rules.validateCreate(definition);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode definition, ObjectNode old) {
        return rules.validateUpdate(definition, old);
    }

    @Override
    public List<String> warnings(ObjectNode definition, @Nullable ObjectNode old) {
        return rules.warnings(definition, old);
    }

    @Override
    public void prepareForCreate(ObjectNode definition) {
        super.prepareForCreate(definition);
        ObjectNode status = definition.putObject("status");
        status.putObject("acceptedNames").put("kind", "").put("plural", "");
        status.putArray("conditions");
        status.putArray("storedVersions");
        rules.recordStorageVersion(definition);
    }

    @Override
    public void prepareForUpdate(ObjectNode definition, ObjectNode old) {
        super.prepareForUpdate(definition, old);
        rules.recordStorageVersion(definition);
    }

    /** Metadata may change with the status: finalizers are taken off that way. */
    @Override
    public void prepareForStatusUpdate(ObjectNode definition, ObjectNode old) {
        StrategySteps.keep(definition, old, "spec");
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode definition, ObjectNode old) {
        return rules.validateStatusUpdate(definition);
    }

    /** The generation counts changes of the spec only, and a deletion is none. */
    @Override
    public void prepareForDeletion(ObjectNode definition, ObjectNode old, Instant now) {
        StrategySteps.keepMetadata(definition, old, "generation");
        ObjectNode metadata = Json.ensureObject(definition, "metadata");
        ArrayNode finalizers =
                metadata.get("finalizers") instanceof ArrayNode known
                        ? known
                        : metadata.putArray("finalizers");
        if (finalizers.valueStream().map(JsonNode::asString).noneMatch(CLEANUP::equals)) {
            finalizers.add(CLEANUP);
        }
        new CrdCondition(
                        CrdCondition.TERMINATING,
                        true,
                        "InstanceDeletionPending",
                        "CustomResourceDefinition marked for deletion; CustomResource deletion will"
                                + " begin soon")
                .putInto(definition, now);
    }

    @Override
    public boolean qualifiesFinalizers() {
        return false;
    }

    @Override
    public boolean updatesUnconditionally() {
        return false;
    }
}
