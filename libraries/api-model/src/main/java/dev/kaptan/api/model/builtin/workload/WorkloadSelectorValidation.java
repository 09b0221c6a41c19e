package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

/** Validates a workload's label selector and checks that it matches the Pod template. */
final class WorkloadSelectorValidation {

    private static final String PATH = "spec.selector";

    private WorkloadSelectorValidation() {}

    static void validate(JsonNode spec, FieldErrors errors) {
        JsonNode selector = spec.path("selector");
        if (!selector.isObject()) {
            errors.required(PATH);
            validateMatchesTemplate(spec, errors);
            return;
        }
        boolean empty =
                selector.path("matchLabels").isEmpty()
                        && selector.path("matchExpressions").isEmpty();
        if (empty) {
            errors.invalidValue(PATH, selector, "empty selector is invalid for deployment");
        }
        validateMatchesTemplate(spec, errors);
    }

    /**
     * Requires a well-formed selector that matches the template's labels. A missing selector
     * matches nothing.
     */
    static void validateMatchesTemplate(JsonNode spec, FieldErrors errors) {
        JsonNode selector = spec.path("selector");
        var wrong = new FieldErrors();
        LabelSelectorValidation.validate(selector, PATH, wrong);
        errors.addAll(wrong.causes());
        JsonNode labels = Json.at(spec, "template", "metadata", "labels");
        if (wrong.isEmpty()
                && (!selector.isObject() || !LabelSelector.of(selector).matches(labels))) {
            errors.invalidValue(
                    "spec.template.metadata.labels",
                    labels.isMissingNode() ? "null" : labels,
                    "`selector` does not match template `labels`");
        }
    }
}
