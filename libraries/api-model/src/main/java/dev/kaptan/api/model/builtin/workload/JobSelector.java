package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The selector that a Job gets of the server, unless it says {@code manualSelector}. */
final class JobSelector {

    private static final String UID = "batch.kubernetes.io/controller-uid";
    private static final String NAME = "batch.kubernetes.io/job-name";

    private JobSelector() {}

    private static boolean manual(ObjectNode job) {
        return Json.at(job, "spec", "manualSelector").asBoolean(false);
    }

    /** Labels the template with the Job's name and uid, and selects by uid. Changes {@code job}. */
    static void generate(ObjectNode job) {
        if (manual(job)) {
            return;
        }
        ObjectNode labels = Json.ensureObject(job, "spec", "template", "metadata", "labels");
        ObjectNode generated = generatedLabels(job);
        generated.forEachEntry(labels::putIfAbsent);
        Json.ensureObject(job, "spec", "selector", "matchLabels")
                .putIfAbsent(UID, generated.get(UID));
    }

    /** The selector selects the Job's Pods, and is the server's unless the Job says otherwise. */
    static void validate(ObjectNode job, FieldErrors errors) {
        validate(job, true, errors);
    }

    /**
     * As {@link #validate}, where an update changes the selector or what it selects. A Job that was
     * stored before there was this check can so still lose its finalizers.
     */
    static void validateUpdate(ObjectNode job, ObjectNode old, FieldErrors errors) {
        JsonNode before = labels(old);
        if (manual(job) != manual(old)
                || !selector(job).equals(selector(old))
                || !SemanticEquality.of(labels(job), before)) {
            validate(job, before.has(UID) && before.has(NAME), errors);
        }
    }

    private static void validate(ObjectNode job, boolean withPrefixed, FieldErrors errors) {
        if (selector(job).isMissingNode()) {
            errors.required("spec.selector");
        } else if (!manual(job)) {
            isGenerated(job, withPrefixed, errors);
        }
        WorkloadSelectorValidation.selectsTemplate(job.path("spec"), errors);
    }

    private static void isGenerated(ObjectNode job, boolean withPrefixed, FieldErrors errors) {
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
        LabelSelectorValidation.check(selector(job), "spec.selector", malformed);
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
