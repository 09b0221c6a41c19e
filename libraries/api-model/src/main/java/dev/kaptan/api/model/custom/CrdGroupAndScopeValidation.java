package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates the group and scope of a CRD. */
final class CrdGroupAndScopeValidation {

    private CrdGroupAndScopeValidation() {}

    static void validate(Field spec) {
        Field group = spec.get("group");
        List<String> wrong = NameValidation.dnsSubdomain(group.text());
        if (group.isEmpty()) {
            group.required("");
        } else if (!wrong.isEmpty()) {
            group.invalid(String.join(",", wrong));
        } else if (!group.text().contains(".")) {
            group.invalid("should be a domain with at least one dot");
        }
        requireOneOf(spec.get("scope"), "Cluster", "Namespaced");
        Field preserve = spec.get("preserveUnknownFields");
        preserve.invalidIf(
                preserve.flag(),
                "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in"
                        + " spec.versions[*].schema instead");
    }

    static void requireOneOf(Field field, String... supported) {
        if (field.isEmpty()) {
            field.required("");
        } else {
            field.requireOneOf(supported);
        }
    }
}
