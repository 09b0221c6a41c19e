package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Generates and validates a Job's selector, which the server sets unless {@code manualSelector} is
 * true.
 */
final class JobSelectorRules {

    private static final String UID = "batch.kubernetes.io/controller-uid";
    private static final String NAME = "batch.kubernetes.io/job-name";

    private JobSelectorRules() {}

    private static boolean isManual(ObjectNode job) {
        return Json.at(job, "spec", "manualSelector").asBoolean(false);
    }

    /**
     * Labels the template with the Job's name and UID, and selects by UID. Modifies {@code job}.
     */
    static void generate(ObjectNode job) {
        if (isManual(job)) {
            return;
        }
        ObjectNode labels = Json.ensureObject(job, "spec", "template", "metadata", "labels");
        ObjectNode generated = generatedLabels(job);
        generated.forEachEntry(labels::putIfAbsent);
        Json.ensureObject(job, "spec", "selector", "matchLabels")
                .putIfAbsent(UID, generated.get(UID));
    }

    /**
     * Requires the selector to match the template and, unless {@code manualSelector} is true, to be
     * the generated one.
     */
    static void validate(ObjectNode job, FieldErrors errors) {
        validate(job, true, errors);
    }

    /**
     * Like {@link #validate}, but only if the update changes the selector or the template labels. A
     * stored Job that fails validation can thus still have its finalizers removed.
     */
    static void validateUpdate(ObjectNode job, ObjectNode old, FieldErrors errors) {
        JsonNode before = labels(old);
        if (isManual(job) != isManual(old)
                || !selector(job).equals(selector(old))
                || !SemanticEquality.isEqual(labels(job), before)) {
            validate(job, before.has(UID) && before.has(NAME), errors);
        }
    }

    private static void validate(ObjectNode job, boolean withPrefixed, FieldErrors errors) {
        if (selector(job).isMissingNode()) {
            errors.required("spec.selector");
        } else if (!isManual(job)) {
            validateGenerated(job, withPrefixed, errors);
        }
        WorkloadSelectorValidation.validateMatchesTemplate(job.path("spec"), errors);
    }

    private static void validateGenerated(
            ObjectNode job, boolean withPrefixed, FieldErrors errors) {
        ObjectNode expected = generatedLabels(job);
        if (!withPrefixed) {
            expected.remove(List.of(UID, NAME));
        }
        JsonNode labels = labels(job);
        for (var label : expected.properties()) {
            String path = "spec.template.metadata.labels[%s]".formatted(label.getKey());
            String detail = "must be '%s'".formatted(label.getValue().asString());
            if (!labels.has(label.getKey())) {
                errors.required(path, detail);
            } else if (!labels.get(label.getKey()).equals(label.getValue())) {
                errors.invalidValue(path, labels, detail);
            }
        }
        var malformed = new FieldErrors();
        LabelSelectorValidation.validate(selector(job), "spec.selector", malformed);
        if (malformed.isEmpty() && !LabelSelector.of(selector(job)).matches(expected)) {
            errors.invalidValue("spec.selector", selector(job), "`selector` not auto-generated");
        }
    }

    private static ObjectNode generatedLabels(ObjectNode job) {
        String uid = Json.text(job, "metadata", "uid");
        String name = Json.text(job, "metadata", "name");
        return Json.object()
                .put("controller-uid", uid)
                .put("job-name", name)
                .put(UID, uid)
                .put(NAME, name);
    }

    private static JsonNode selector(ObjectNode job) {
        return Json.at(job, "spec", "selector");
    }

    private static JsonNode labels(ObjectNode job) {
        return Json.at(job, "spec", "template", "metadata", "labels");
    }
}
