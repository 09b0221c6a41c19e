package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodDefaults;
import dev.kaptan.api.model.builtin.pod.PodTemplateValidation;
import dev.kaptan.api.model.builtin.pod.PodWarnings;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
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
    void validateKindFields(Field spec) {}

    /** Validates the kind-specific update rules. The base class checks selector changes. */
    void validateKindUpdate(Field object, Field old) {}

    /** Returns warnings about kind-specific fields. Called on every write. */
    List<String> kindWarnings(JsonNode spec) {
        return List.of();
    }

    /** Returns the Pod template to validate, including anything that the controller adds to it. */
    JsonNode effectiveTemplate(JsonNode spec) {
        return spec.path("template");
    }

    /** Validates the selector, which must match the template's labels. */
    void validateSelector(Field spec) {
        WorkloadSelectorValidation.validate(spec, kind());
    }

    /** Returns the kind that errors name. Those of a Deployment name the ReplicaSet. */
    String kind() {
        return "ReplicaSet";
    }

    @Override
    public final void validateCreate(Field object) {
        Field spec = object.get("spec");
        spec.get("replicas").requireNonNegative();
        validateSelector(spec);
        validateKindFields(spec);
        spec.get("minReadySeconds").requireNonNegative();
        Field template = spec.get("template");
        if (template.isSet()) {
            PodTemplateValidation.validateLongRunning(
                    template.with(effectiveTemplate(spec.value())), kind());
        } else {
            template.required("");
        }
    }

    @Override
    public final void validateUpdate(Field object, Field old) {
        validateCreate(object);
        if (isSelectorImmutable()) {
            object.get("spec", "selector").requireUnchanged(old.get("spec", "selector"));
        }
        validateKindUpdate(object, old);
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
    public final void validateStatusUpdate(Field object, Field old) {
        Field status = object.get("status");
        ReplicaStatusValidation.validate(
                status,
                old.get("status"),
                object.get("kind").is("StatefulSet") ? "status.readyReplicas" : "readyReplicas");
    }
}
