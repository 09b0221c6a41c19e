package dev.kaptan.api.model.rule;

import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Rejects schemas that have CEL rules, for use when no evaluator is available. */
public final class RejectingRuleCompiler implements ValidationRuleCompiler {

    @Override
    public List<Cause> validateDeclarations(ObjectNode schema, String path) {
        return schema.findValues("x-kubernetes-validations").isEmpty()
                ? List.of()
                : List.of(
                        new Cause(
                                "FieldValueForbidden",
                                "Forbidden: x-kubernetes-validations are not evaluated by this"
                                        + " version of Kaptan",
                                path));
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
