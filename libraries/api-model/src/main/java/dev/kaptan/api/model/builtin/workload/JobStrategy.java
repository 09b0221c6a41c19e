package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodWarnings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategy.PropagationPolicy;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** The strategy for Jobs, based on upstream's registry/batch/job. */
public final class JobStrategy extends SpecStatusStrategy {

    private static final List<String> IMMUTABLE =
            List.of(
                    "selector",
                    "completionMode",
                    "podFailurePolicy",
                    "backoffLimitPerIndex",
                    "managedBy",
                    "successPolicy");

    @Override
    public void applyDefaults(ObjectNode job) {
        if (!(job.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        shareLabels(job);
        JobDefaults.applyToJob(spec);
    }

    /**
     * Makes a Job without labels share its Pod template's label map. As upstream, the Job therefore
     * also gets the labels that are later generated for the template.
     */
    private static void shareLabels(ObjectNode job) {
        JsonNode labels = Json.at(job, "spec", "template", "metadata", "labels");
        if (!labels.isEmpty() && Json.at(job, "metadata", "labels").isEmpty()) {
            Json.ensureObject(job, "metadata").set("labels", labels);
        }
    }

    /** Gives a Job without labels its own copy of the Pod template's final labels. */
    @Override
    public void canonicalize(ObjectNode job) {
        shareLabels(job);
        if (Json.at(job, "metadata", "labels") instanceof ObjectNode labels) {
            Json.ensureObject(job, "metadata").set("labels", labels.deepCopy());
        }
    }

    @Override
    public void prepareForCreate(ObjectNode job) {
        super.prepareForCreate(job);
        JobSelectorRules.generate(job);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode job) {
        var errors = new FieldErrors();
        JobSelectorRules.validate(job, errors);
        JobSpecValidation.validate(job.path("spec"), "spec", errors);
        validateHostnames(job, errors);
        return errors.causes();
    }

    /** Requires the longest Pod hostname of an indexed Job to be a valid DNS label. */
    private static void validateHostnames(ObjectNode job, FieldErrors errors) {
        JsonNode spec = job.path("spec");
        long completions = spec.path("completions").asLong(0);
        if (!spec.path("completionMode").asString("").equals("Indexed") || completions <= 0) {
            return;
        }
        String name = Json.text(job, "metadata", "name");
        String last = name + "-" + (completions - 1);
        if (!NameValidation.dnsLabel(last).isEmpty()) {
            errors.invalid(
                    "metadata.name",
                    name,
                    "will not able to create pod with invalid DNS label: " + last);
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode job, ObjectNode old) {
        var errors = new FieldErrors();
        JobSelectorRules.validateUpdate(job, old, errors);
        JobSpecValidation.validate(job.path("spec"), "spec", errors);
        validateHostnames(job, errors);
        var fixed = new ArrayList<>(IMMUTABLE);
        if (!scalesByCompletions(job)) {
            fixed.add("completions");
        }
        if (!SuspendedJobTemplateRules.allowsChange(job, old)) {
            fixed.add("template");
        }
        for (String field : fixed) {
            JsonNode value = Json.at(job, "spec", field);
            if (!SemanticEquality.isEqual(value, Json.at(old, "spec", field))) {
                errors.immutable("spec." + field, value.isMissingNode() ? "null" : value);
            }
        }
        return errors.causes();
    }

    /**
     * Returns whether this is an elastic indexed Job, whose completions equal its parallelism
     * (KEP-3715).
     */
    private static boolean scalesByCompletions(ObjectNode job) {
        JsonNode spec = job.path("spec");
        return spec.path("completionMode").asString("").equals("Indexed")
                && spec.path("completions").equals(spec.path("parallelism"));
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode job, ObjectNode old) {
        return JobStatusValidation.validate(job, old);
    }

    @Override
    public List<String> warnings(ObjectNode job, @Nullable ObjectNode old) {
        var warnings = new ArrayList<>(old == null ? PodWarnings.ofWorkloadName(job) : List.of());
        warnings.addAll(PodWarnings.ofTemplate(job, old, "spec", "template"));
        return warnings;
    }

    @Override
    public PropagationPolicy defaultPropagation() {
        return PropagationPolicy.ORPHAN;
    }

    @Override
    public List<String> defaultPropagationWarnings() {
        return List.of(
                "child pods are preserved by default when jobs are deleted; set"
                        + " propagationPolicy=Background to remove them or set"
                        + " propagationPolicy=Orphan to suppress this warning");
    }
}
