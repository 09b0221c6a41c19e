package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.validation.Field;

import java.util.Locale;

/** Validates a workload's label selector and checks that it matches the Pod template. */
final class WorkloadSelectorValidation {

    private WorkloadSelectorValidation() {}

    static void validate(Field spec, String kind) {
        Field selector = spec.get("selector");
        if (selector.isSet()) {
            selector.invalidIf(
                    selector.get("matchLabels").isEmpty()
                            && selector.get("matchExpressions").isEmpty(),
                    "empty selector is invalid for "
                            + (kind.equals("ReplicaSet")
                                    ? "deployment"
                                    : kind.toLowerCase(Locale.ROOT)));
        } else {
            selector.required("");
        }
        validateMatchesTemplate(spec);
    }

    /**
     * Requires a well-formed selector that matches the template's labels. A missing selector
     * matches nothing.
     */
    static void validateMatchesTemplate(Field spec) {
        Field selector = spec.get("selector");
        int before = selector.errorCount();
        LabelSelectorValidation.validate(selector);
        Field labels = spec.get("template", "metadata", "labels");
        labels.invalidIf(
                selector.errorCount() == before
                        && (!selector.isSet()
                                || !LabelSelector.of(selector.value()).matches(labels.value())),
                "`selector` does not match template `labels`");
    }
}
