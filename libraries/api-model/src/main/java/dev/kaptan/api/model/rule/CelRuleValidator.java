package dev.kaptan.api.model.rule;

import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Evaluates the compiled CEL validation rules of one schema. Thread-safe. */
public interface CelRuleValidator {

    /**
     * The result of validating an object.
     *
     * @param causes the reasons for rejecting it, or empty if it is valid
     * @param warnings violations by unchanged values, which are tolerated (ratcheting)
     */
    record ValidationResult(List<Cause> causes, List<String> warnings) {
        public static final ValidationResult ACCEPTED = new ValidationResult(List.of(), List.of());

        public ValidationResult {
            causes = List.copyOf(causes);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Evaluates every rule that applies to the object.
     *
     * @param object a pruned, defaulted and schema-valid object
     * @param old the stored object in the same version, or null on create
     */
    ValidationResult check(ObjectNode object, @Nullable ObjectNode old);
}
