package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates the group and scope of a CRD. */
final class CrdGroupAndScopeValidation {

    private CrdGroupAndScopeValidation() {}

    static void validate(CrdSpec spec, FieldErrors fieldErrors) {
        String group = spec.json().path("group").asString("");
        List<String> wrong = NameValidation.dnsSubdomain(group);
        if (group.isEmpty()) {
            fieldErrors.required("spec.group", "");
        } else if (!wrong.isEmpty()) {
            fieldErrors.invalid("spec.group", group, String.join(",", wrong));
        } else if (!group.contains(".")) {
            fieldErrors.invalid("spec.group", group, "should be a domain with at least one dot");
        }
        requireOneOf(
                spec.json().path("scope"),
                List.of("Cluster", "Namespaced"),
                "spec.scope",
                fieldErrors);
        if (spec.json().path("preserveUnknownFields").asBoolean(false)) {
            fieldErrors.invalidValue(
                    "spec.preserveUnknownFields",
                    "true",
                    "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in"
                            + " spec.versions[*].schema instead");
        }
    }

    static void requireOneOf(
            JsonNode value, List<String> supported, String field, FieldErrors fieldErrors) {
        if (value.asString("").isEmpty()) {
            fieldErrors.required(field, "");
        } else if (!supported.contains(value.asString())) {
            fieldErrors.notSupportedValue(field, ErrorValueFormatter.format(value), supported);
        }
    }
}
