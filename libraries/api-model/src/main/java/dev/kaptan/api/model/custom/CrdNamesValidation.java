package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.names.NameValidation;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Locale;

/** The names of a custom kind, as they are wanted and as they were given. */
final class CrdNamesValidation {

    private CrdNamesValidation() {}

    static void required(JsonNode names, SchemaFieldErrors faults) {
        for (String field : List.of("plural", "singular", "kind", "listKind")) {
            if (names.path(field).asString("").isEmpty()) {
                faults.required("spec.names." + field, "");
            }
        }
    }

    /**
     * @param owner {@code spec} or {@code status}
     */
    static void check(JsonNode names, String owner, SchemaFieldErrors faults) {
        String path = owner + (owner.equals("spec") ? ".names." : ".acceptedNames.");
        for (String field : List.of("plural", "singular")) {
            label(names.path(field).asString(""), "", path + field, faults);
        }
        for (String field : List.of("kind", "listKind")) {
            String hint = "may have mixed case, but should otherwise match: ";
            label(names.path(field).asString(""), hint, path + field, faults);
        }
        labels(names.path("shortNames"), path + "shortNames", faults);
        String kind = names.path("kind").asString("");
        if (!kind.isEmpty() && kind.equals(names.path("listKind").asString(""))) {
            faults.invalid(path + "listKind", kind, "kind and listKind may not be the same");
        }
        labels(names.path("categories"), path + "categories", faults);
    }

    private static void labels(JsonNode names, String path, SchemaFieldErrors faults) {
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i).asString("");
            List<String> wrong = NameValidation.dns1035Label(name);
            if (!wrong.isEmpty()) {
                faults.invalid(path + "[" + i + "]", name, String.join(",", wrong));
            }
        }
    }

    /**
     * @param hint for names that may have capital letters; empty for others
     */
    private static void label(String name, String hint, String path, SchemaFieldErrors faults) {
        List<String> wrong =
                NameValidation.dns1035Label(hint.isEmpty() ? name : name.toLowerCase(Locale.ROOT));
        if (!name.isEmpty() && !wrong.isEmpty()) {
            faults.invalid(path, name, hint + String.join(",", wrong));
        }
    }
}
