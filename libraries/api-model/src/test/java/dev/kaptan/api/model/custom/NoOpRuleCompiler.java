package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.rule.CelRuleValidator;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A stub that accepts every CEL rule and every object. The {@code cel} module has the real
 * implementation.
 */
public final class NoOpRuleCompiler implements ValidationRuleCompiler {

    @Override
    public List<Cause> validateDeclarations(ObjectNode schema, String path) {
        return List.of();
    }

    @Override
    public List<Cause> validateExpressions(
            ObjectNode schema, String path, @Nullable ObjectNode stored) {
        return List.of();
    }

    @Override
    public CelRuleValidator compile(ObjectNode schema) {
        return (object, old) -> ValidationResult.ACCEPTED;
    }
}
