package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.rule.CelRuleValidator;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Accepts every rule and finds every object to fulfil it; the module {@code cel} evaluates them.
 */
public final class NoOpRuleCompiler implements ValidationRuleCompiler {

    @Override
    public List<Cause> malformed(ObjectNode schema, String path) {
        return List.of();
    }

    @Override
    public List<Cause> objections(ObjectNode schema, String path, @Nullable ObjectNode stored) {
        return List.of();
    }

    @Override
    public CelRuleValidator checker(ObjectNode schema) {
        return (object, old) -> ValidationResult.ACCEPTED;
    }
}
