package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates Pod templates as upstream does. */
public final class PodTemplateValidation {

    private PodTemplateValidation() {}

    /** Applies the rules common to all Pod templates. */
    public static void validate(JsonNode template, String path, FieldErrors errors) {
        errors.addAll(
                ObjectMetaValidation.validateLabels(
                        Json.at(template, "metadata", "labels"), path + ".labels"));
        var field = new Field(template, path, errors);
        Field annotations = field.get("metadata", "annotations").reportedAt(path + ".annotations");
        ObjectMetaValidation.validateAnnotations(annotations);
        PodAnnotations.validate(annotations, field.get("spec"));
        PodAnnotations.validateAgainstFields(annotations, field.get("spec"));
        PodSpecValidation.validate(template.path("spec"), path + ".spec", errors);
        if (!template.path("spec").path("ephemeralContainers").isEmpty()) {
            errors.forbidden(
                    path + ".spec.ephemeralContainers",
                    "ephemeral containers not allowed in pod template");
        }
    }

    /** Validates the template of a workload that keeps its Pods running. */
    public static void validateLongRunning(JsonNode template, String path, FieldErrors errors) {
        validate(template, path, errors);
        String policy = Json.text(template, "spec", "restartPolicy");
        if (!policy.equals("Always") && !policy.isEmpty()) {
            errors.notSupported(path + ".spec.restartPolicy", policy, List.of("Always"));
        }
        if (template.path("spec").has("activeDeadlineSeconds")) {
            errors.forbidden(
                    path + ".spec.activeDeadlineSeconds",
                    "activeDeadlineSeconds in ReplicaSet is not Supported");
        }
    }
}
