package dev.kaptan.cel;

import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** Collects what rules object to, in upstream's words, and what is let pass with a warning. */
final class RuleErrors {

    private final List<Cause> causes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    List<Cause> causes() {
        return causes;
    }

    List<String> warnings() {
        return warnings;
    }

    /** An evaluation that went wrong; upstream shows the type in place of the value. */
    void failed(String path, String type, String detail) {
        var errors = new FieldErrors();
        errors.invalid(shown(path), type, detail);
        causes.addAll(errors.causes());
    }

    /** A value that breaks a rule. */
    void broken(String path, JsonNode value, ValidationRule rule, String detail, boolean letPass) {
        Cause cause = cause(shown(path), value, rule, detail);
        if (letPass) {
            warnings.add(cause.field() + ": " + cause.message());
        } else {
            causes.add(cause);
        }
    }

    private static Cause cause(String path, JsonNode value, ValidationRule rule, String detail) {
        String scalar = value.isContainer() ? "" : " " + value;
        return switch (rule.reason()) {
            case "FieldValueForbidden" ->
                    new Cause("FieldValueForbidden", "Forbidden: " + detail, path);
            case "FieldValueRequired" ->
                    new Cause("FieldValueRequired", "Required value: " + detail, path);
            case "FieldValueDuplicate" ->
                    new Cause("FieldValueDuplicate", "Duplicate value:" + scalar, path);
            case null, default ->
                    new Cause(
                            "FieldValueInvalid",
                            "Invalid value:" + scalar + (scalar.isEmpty() ? " " : ": ") + detail,
                            path);
        };
    }

    /** Go prints a path of no steps so. */
    private static String shown(String path) {
        return path.isEmpty() ? "<nil>" : path;
    }
}
