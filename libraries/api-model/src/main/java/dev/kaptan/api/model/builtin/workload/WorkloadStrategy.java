package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodDefaults;
import dev.kaptan.api.model.builtin.pod.PodTemplateValidation;
import dev.kaptan.api.model.builtin.pod.PodWarnings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** What kinds with a selector and a pod template have in common. */
abstract class WorkloadStrategy extends SpecStatusStrategy {

    @Override
    public void applyDefaults(ObjectNode object) {
        if (!(object.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        ownDefaults(spec);
        if (spec.path("template").get("spec") instanceof ObjectNode template) {
            PodDefaults.applyToTemplate(template);
        }
    }

    /** Defaults of the kind's own fields; changes {@code spec}. */
    void ownDefaults(ObjectNode spec) {}

    /** Rules of the kind's own fields. */
    void ownRules(ObjectNode object, FieldErrors errors) {}

    /** Rules about what may change, beside that of the selector. */
    void updateRules(ObjectNode object, ObjectNode old, FieldErrors errors) {}

    /** Warnings about the kind's own fields, which every write repeats. */
    List<String> ownWarnings(JsonNode spec) {
        return List.of();
    }

    /** Rules of the counts in the status. */
    void statusRules(ObjectNode object, FieldErrors errors) {
        ReplicaStatusValidation.validate(object.path("status"), errors);
    }

    /** The template as it is after the kind has added its own to it. */
    JsonNode template(JsonNode spec) {
        return spec.path("template");
    }

    /** Rules of the selector, which must select the template's labels. */
    void selectorRules(JsonNode spec, FieldErrors errors) {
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
        errors.negative("spec.replicas", spec.path("replicas").asLong(0));
        selectorRules(spec, errors);
        ownRules(object, errors);
        if (spec.path("template").isMissingNode()) {
            errors.required("spec.template");
        } else {
            PodTemplateValidation.validateOwned(template(spec), "spec.template", errors);
        }
    }

    @Override
    public final List<Cause> validateUpdate(ObjectNode object, ObjectNode old) {
        var errors = new FieldErrors();
        validate(object, errors);
        if (selectorImmutable()) {
            JsonNode selector = Json.at(object, "spec", "selector");
            if (!SemanticEquality.of(selector, Json.at(old, "spec", "selector"))) {
                errors.immutable("spec.selector", selector);
            }
        }
        updateRules(object, old, errors);
        return errors.causes();
    }

    /** An update that changes no wishes repeats no warnings about the template. */
    @Override
    public final List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        var warnings = new ArrayList<String>();
        if (old == null) {
            warnings.addAll(PodWarnings.ofName(object));
        }
        if (old == null || generation(object) != generation(old)) {
            warnings.addAll(
                    PodWarnings.of(
                            Json.at(object, "spec", "template", "spec"), "spec.template.spec"));
        }
        warnings.addAll(ownWarnings(object.path("spec")));
        return warnings;
    }

    private static long generation(ObjectNode object) {
        return Json.at(object, "metadata", "generation").asLong(0);
    }

    boolean selectorImmutable() {
        return true;
    }

    @Override
    public final List<Cause> validateStatusUpdate(ObjectNode object, ObjectNode old) {
        var errors = new FieldErrors();
        statusRules(object, errors);
        return errors.causes();
    }
}
