package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Locale;

/** Validates a CRD's requested names ({@code spec.names}) and accepted names. */
final class CrdNamesValidation {

    private CrdNamesValidation() {}

    static void validateRequired(JsonNode names, FieldErrors fieldErrors) {
        for (String field : List.of("plural", "singular", "kind", "listKind")) {
            if (names.path(field).asString("").isEmpty()) {
                fieldErrors.required("spec.names." + field, "");
            }
        }
    }

    /**
     * Validates {@code spec.names} or {@code status.acceptedNames}.
     *
     * @param owner {@code spec} or {@code status}
     */
    static void validate(JsonNode names, String owner, FieldErrors fieldErrors) {
        String path = owner + (owner.equals("spec") ? ".names." : ".acceptedNames.");
        for (String field : List.of("plural", "singular")) {
            validateLabel(names.path(field).asString(""), "", path + field, fieldErrors);
        }
        for (String field : List.of("kind", "listKind")) {
            String hint = "may have mixed case, but should otherwise match: ";
            validateLabel(names.path(field).asString(""), hint, path + field, fieldErrors);
        }
        validateLabels(names.path("shortNames"), path + "shortNames", fieldErrors);
        String kind = names.path("kind").asString("");
        if (!kind.isEmpty() && kind.equals(names.path("listKind").asString(""))) {
            fieldErrors.invalid(path + "listKind", kind, "kind and listKind may not be the same");
        }
        validateLabels(names.path("categories"), path + "categories", fieldErrors);
    }

    private static void validateLabels(JsonNode names, String path, FieldErrors fieldErrors) {
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i).asString("");
            List<String> wrong = NameValidation.dns1035Label(name);
            if (!wrong.isEmpty()) {
                fieldErrors.invalid(path + "[" + i + "]", name, String.join(",", wrong));
            }
        }
    }

    /**
     * Validates a name as a DNS-1035 label.
     *
     * @param hint a prefix for the error message; if it is not empty, uppercase letters are allowed
     */
    private static void validateLabel(
            String name, String hint, String path, FieldErrors fieldErrors) {
        List<String> wrong =
                NameValidation.dns1035Label(hint.isEmpty() ? name : name.toLowerCase(Locale.ROOT));
        if (!name.isEmpty() && !wrong.isEmpty()) {
            fieldErrors.invalid(path, name, hint + String.join(",", wrong));
        }
    }
}
