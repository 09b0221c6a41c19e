package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.validation.Field;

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
    static void validate(Field job) {
        validate(job, true);
    }

    /**
     * Like {@link #validate}, but only if the update changes the selector or the template labels. A
     * stored Job that fails validation can thus still have its finalizers removed.
     */
    static void validateUpdate(Field job, Field old) {
        Field before = labels(old);
        if (isManual(job.object()) != isManual(old.object())
                || !job.get("spec", "selector").value().equals(old.get("spec", "selector").value())
                || labels(job).differsFrom(before)) {
            validate(job, before.has(UID) && before.has(NAME));
        }
    }

    private static void validate(Field job, boolean withPrefixed) {
        Field spec = job.get("spec");
        if (!spec.has("selector")) {
            spec.get("selector").required("");
        } else if (!isManual(job.object())) {
            validateGenerated(job, withPrefixed);
        }
        WorkloadSelectorValidation.validateMatchesTemplate(spec);
    }

    private static void validateGenerated(Field job, boolean withPrefixed) {
        ObjectNode expected = generatedLabels(job.object());
        if (!withPrefixed) {
            expected.remove(List.of(UID, NAME));
        }
        Field labels = labels(job);
        for (var entry : expected.properties()) {
            Field label = labels.key(entry.getKey());
            String detail = "must be '%s'".formatted(entry.getValue().asString());
            if (!label.isSet()) {
                label.required(detail);
            } else if (!label.value().equals(entry.getValue())) {
                label.invalidValue(labels.value(), detail);
            }
        }
        Field selector = job.get("spec", "selector");
        Field malformed = selector.detached();
        LabelSelectorValidation.validate(malformed);
        selector.invalidIf(
                !malformed.hasErrors() && !LabelSelector.of(selector.value()).matches(expected),
                "`selector` not auto-generated");
    }

    private static Field labels(Field job) {
        return job.get("spec", "template", "metadata", "labels");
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
}
