package dev.kaptan.api.model.rule;

import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The rules of one schema. Safe for use by several threads. */
public interface CelRuleValidator {

    /**
     * What the rules say about an object.
     *
     * @param causes why it is refused; empty where it is not
     * @param warnings broken rules about values that did not change, which are let pass
     *     (ratcheting)
     */
    record ValidationResult(List<Cause> causes, List<String> warnings) {
        public static final ValidationResult ACCEPTED = new ValidationResult(List.of(), List.of());

        public ValidationResult {
            causes = List.copyOf(causes);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Evaluates every rule that concerns the object.
     *
     * @param object pruned, with its defaults, and valid by its schema
     * @param old the stored object in the same version; null for a creation
     */
    ValidationResult check(ObjectNode object, @Nullable ObjectNode old);
}
