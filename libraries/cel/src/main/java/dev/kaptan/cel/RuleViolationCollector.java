package dev.kaptan.cel;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects rule violations with upstream's messages. Violations by unchanged values become warnings
 * (ratcheting).
 */
final class RuleViolationCollector {

    private final List<Cause> causes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private final KubernetesRelease release;

    RuleViolationCollector(KubernetesRelease release) {
        this.release = release;
    }

    List<Cause> causes() {
        return causes;
    }

    List<String> warnings() {
        return warnings;
    }

    /**
     * Adds an error for a rule that could not be evaluated. As upstream, it shows the schema type
     * instead of the value.
     */
    void addEvaluationError(String path, String type, String detail) {
        Field field = Field.at(formatPath(path));
        field.invalid(type, detail);
        causes.addAll(field.causes());
    }

    /** Adds a rule violation. */
    void addViolation(
            String path,
            String type,
            JsonNode value,
            ValidationRule rule,
            String detail,
            boolean ratcheted) {
        Cause cause = cause(formatPath(path), shown(type, value), rule, detail);
        if (ratcheted) {
            warnings.add(cause.field() + ": " + cause.message());
        } else {
            causes.add(cause);
        }
    }

    /** Kubernetes 1.34 shows the schema type. Later releases show the value if it is a scalar. */
    private String shown(String type, JsonNode value) {
        if (!release.isAtLeast(KubernetesRelease.V1_35)) {
            return ": \"" + type + "\"";
        }
        return type.equals("object") || type.equals("array")
                ? ""
                : ": " + ErrorValueFormatter.format(value);
    }

    private static Cause cause(String path, String shown, ValidationRule rule, String detail) {
        return switch (rule.reason()) {
            case "FieldValueForbidden" ->
                    new Cause("FieldValueForbidden", "Forbidden: " + detail, path);
            case "FieldValueRequired" ->
                    new Cause("FieldValueRequired", "Required value: " + detail, path);
            case "FieldValueDuplicate" ->
                    new Cause("FieldValueDuplicate", "Duplicate value" + shown, path);
            case null, default ->
                    new Cause("FieldValueInvalid", "Invalid value" + shown + ": " + detail, path);
        };
    }

    /** Returns the path, or {@code <nil>} if it is empty, as upstream prints it. */
    private static String formatPath(String path) {
        return path.isEmpty() ? Field.NO_FIELD : path;
    }
}
