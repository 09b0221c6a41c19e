package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodWarnings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy.PropagationPolicy;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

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
    public void validateCreate(Field job) {
        JobSelectorRules.validate(job);
        JobSpecValidation.validate(job.get("spec"));
        validateHostnames(job);
    }

    /** Requires the longest Pod hostname of an indexed Job to be a valid DNS label. */
    private static void validateHostnames(Field job) {
        long completions = job.get("spec", "completions").number();
        if (job.get("spec", "completionMode").is("Indexed") && completions > 0) {
            Field name = job.get("metadata", "name").or("");
            String last = name.text() + "-" + (completions - 1);
            name.invalidIf(
                    !NameValidation.dnsLabel(last).isEmpty(),
                    "will not able to create pod with invalid DNS label: " + last);
        }
    }

    @Override
    public void validateUpdate(Field job, Field old) {
        JobSelectorRules.validateUpdate(job, old);
        JobSpecValidation.validate(job.get("spec"));
        validateHostnames(job);
        var fixed = new ArrayList<>(IMMUTABLE);
        Field completions = job.get("spec", "completions");
        if (!job.get("spec", "completionMode").is("Indexed")) {
            fixed.add("completions");
        } else if (completions.differsFrom(old.get("spec", "completions"))) {
            completions.invalidIf(
                    completions.differsFrom(job.get("spec", "parallelism")),
                    "can only be modified in tandem with spec.parallelism");
        }
        if (!SuspendedJobTemplateRules.allowsChange(job.object(), old.object())) {
            fixed.add("template");
        }
        fixed.forEach(field -> job.get("spec", field).requireUnchanged(old.get("spec", field)));
    }

    @Override
    public void validateStatusUpdate(Field job, Field old) {
        JobStatusValidation.validate(job, old);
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
