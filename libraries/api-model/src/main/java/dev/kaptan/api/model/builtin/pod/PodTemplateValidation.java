package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.validation.Field;

/** Validates Pod templates as upstream does. */
public final class PodTemplateValidation {

    private PodTemplateValidation() {}

    /** Applies the rules common to all Pod templates. */
    public static void validate(Field template) {
        Field spec = template.get("spec");
        Field metadata = template.get("metadata").reportedAt(template);
        ObjectMetaValidation.validateLabels(metadata.get("labels"));
        Field annotations = metadata.get("annotations");
        ObjectMetaValidation.validateAnnotations(annotations);
        PodAnnotations.validate(annotations, spec);
        PodAnnotations.validateAgainstFields(annotations, spec);
        PodSpecValidation.validate(spec);
        Field ephemeral = spec.get("ephemeralContainers");
        ephemeral.forbiddenIf(
                !ephemeral.isEmpty(), "ephemeral containers not allowed in pod template");
    }

    /** Validates the template of a workload that keeps its Pods running. */
    public static void validateLongRunning(Field template, String kind) {
        validate(template);
        Field policy = template.get("spec", "restartPolicy");
        if (!policy.isEmpty()) {
            policy.requireOneOf("Always");
        }
        template.get("spec", "activeDeadlineSeconds")
                .forbidIfSet("activeDeadlineSeconds in " + kind + " is not Supported");
    }
}
