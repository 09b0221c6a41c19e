package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

/** Rules of a LabelSelector object and of its match with the template. */
final class WorkloadSelectorValidation {

    private static final String PATH = "spec.selector";

    private WorkloadSelectorValidation() {}

    static void validate(JsonNode spec, FieldErrors errors) {
        JsonNode selector = spec.path("selector");
        if (selector.isMissingNode()) {
            errors.required(PATH);
            return;
        }
        boolean empty =
                selector.path("matchLabels").isEmpty()
                        && selector.path("matchExpressions").isEmpty();
        if (empty) {
            errors.invalidValue(PATH, selector, "empty selector is invalid for deployment");
        }
        selectsTemplate(spec, errors);
    }

    /**
     * The selector is well formed and selects the template's labels; a missing one selects none.
     */
    static void selectsTemplate(JsonNode spec, FieldErrors errors) {
        JsonNode selector = spec.path("selector");
        var wrong = new FieldErrors();
        LabelSelectorValidation.check(selector, PATH, wrong);
        errors.addAll(wrong.causes());
        JsonNode labels = Json.at(spec, "template", "metadata", "labels");
        if (wrong.isEmpty()
                && (selector.isMissingNode() || !LabelSelector.of(selector).matches(labels))) {
            errors.invalidValue(
                    "spec.template.metadata.labels",
                    labels.isMissingNode() ? "null" : labels,
                    "`selector` does not match template `labels`");
        }
    }
}
