package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodDefaults;
import dev.kaptan.api.model.builtin.pod.PodTemplateValidation;
import dev.kaptan.api.model.builtin.pod.PodWarnings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** The base strategy for kinds that have a selector and a Pod template. */
abstract class WorkloadStrategy extends SpecStatusStrategy {

    @Override
    public void applyDefaults(ObjectNode object) {
        if (!(object.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        applyKindDefaults(spec);
        if (spec.path("template").get("spec") instanceof ObjectNode template) {
            PodDefaults.applyToTemplate(template);
        }
    }

    /** Defaults the kind-specific fields. Modifies {@code spec}. */
    void applyKindDefaults(ObjectNode spec) {}

    /** Validates the kind-specific fields. */
    void validateKindFields(ObjectNode object, FieldErrors errors) {}

    /** Validates the kind-specific update rules. The base class checks selector changes. */
    void validateKindUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {}

    /** Returns warnings about kind-specific fields. Called on every write. */
    List<String> kindWarnings(JsonNode spec) {
        return List.of();
    }

    /** Returns the Pod template to validate, including anything that the controller adds to it. */
    JsonNode effectiveTemplate(JsonNode spec) {
        return spec.path("template");
    }

    /** Validates the selector, which must match the template's labels. */
    void validateSelector(JsonNode spec, FieldErrors errors) {
        WorkloadSelectorValidation.validate(spec, errors);
    }

    @Override
    public final List<Cause> validateCreate(ObjectNode object) {
        var errors = new FieldErrors();
        validate(object, errors);
        return errors.causes();
    }

    private void validate(ObjectNode object, FieldErrors errors) {
        JsonNode spec = object.path("spec");
        errors.requireNonNegative("spec.replicas", spec.path("replicas").asLong(0));
        validateSelector(spec, errors);
        validateKindFields(object, errors);
        errors.requireNonNegative("spec.minReadySeconds", spec.path("minReadySeconds").asLong(0));
        if (spec.path("template").isMissingNode()) {
            errors.required("spec.template");
        } else {
            PodTemplateValidation.validateLongRunning(
                    effectiveTemplate(spec), "spec.template", errors);
        }
    }

    @Override
    public final List<Cause> validateUpdate(ObjectNode object, ObjectNode old) {
        var errors = new FieldErrors();
        validate(object, errors);
        if (isSelectorImmutable()) {
            JsonNode selector = Json.at(object, "spec", "selector");
            if (!SemanticEquality.isEqual(selector, Json.at(old, "spec", "selector"))) {
                errors.immutable("spec.selector", selector);
            }
        }
        validateKindUpdate(object, old, errors);
        return errors.causes();
    }

    /** Returns the warnings for a write. Template warnings are skipped if the spec is unchanged. */
    @Override
    public final List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        var warnings = new ArrayList<String>();
        if (old == null) {
            warnings.addAll(nameWarnings(object));
        }
        warnings.addAll(PodWarnings.ofTemplate(object, old, "spec", "template"));
        warnings.addAll(kindWarnings(object.path("spec")));
        return warnings;
    }

    List<String> nameWarnings(ObjectNode object) {
        return PodWarnings.ofWorkloadName(object);
    }

    boolean isSelectorImmutable() {
        return true;
    }

    @Override
    public final List<Cause> validateStatusUpdate(ObjectNode object, ObjectNode old) {
        Field status = Field.of(object).get("status");
        ReplicaStatusValidation.validate(status, Field.of(old).get("status"));
        return status.causes();
    }
}
