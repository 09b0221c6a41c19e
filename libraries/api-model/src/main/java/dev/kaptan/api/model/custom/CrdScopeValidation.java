package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.names.NameValidation;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Group and scope of a custom kind. */
final class CrdScopeValidation {

    private CrdScopeValidation() {}

    static void check(CrdSpec spec, SchemaFieldErrors faults) {
        String group = spec.json().path("group").asString("");
        List<String> wrong = NameValidation.dnsSubdomain(group);
        if (group.isEmpty()) {
            faults.required("spec.group", "");
        } else if (!wrong.isEmpty()) {
            faults.invalid("spec.group", group, String.join(",", wrong));
        } else if (!group.contains(".")) {
            faults.invalid("spec.group", group, "should be a domain with at least one dot");
        }
        oneOf(spec.json().path("scope"), List.of("Cluster", "Namespaced"), "spec.scope", faults);
        if (spec.json().path("preserveUnknownFields").asBoolean(false)) {
            faults.invalidShown(
                    "spec.preserveUnknownFields",
                    "true",
                    "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in"
                            + " spec.versions[*].schema instead");
        }
    }

    /** Asks for one of a few values. */
    static void oneOf(JsonNode value, List<String> supported, String field, SchemaFieldErrors faults) {
        if (value.asString("").isEmpty()) {
            faults.required(field, "");
        } else if (!supported.contains(value.asString())) {
            faults.notSupported(field, value, supported);
        }
    }
}
