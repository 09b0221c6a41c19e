package dev.kaptan.cel;

import dev.kaptan.api.model.custom.value.CorrelatedValue;
import dev.kaptan.api.model.custom.value.StructuralSchema;
import dev.kaptan.api.model.rule.CelRuleValidator;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/**
 * Compiles and evaluates the Common Expression Language (CEL) validation rules of custom resources.
 */
public final class CelValidationRuleCompiler implements ValidationRuleCompiler {

    @Override
    public List<Cause> validateDeclarations(ObjectNode schema, String path) {
        var errors = new FieldErrors();
        malformed(schema, path, errors);
        return errors.causes();
    }

    private static void malformed(ObjectNode schema, String path, FieldErrors errors) {
        RuleFieldValidator.check(schema, path, errors);
        for (String name : List.of("additionalProperties", "items", "not")) {
            if (schema.path(name) instanceof ObjectNode part) {
                malformed(part, path + "." + name, errors);
            }
        }
        for (var property : schema.path("properties").properties()) {
            if (property.getValue() instanceof ObjectNode part) {
                malformed(part, path + ".properties[" + property.getKey() + "]", errors);
            }
        }
        for (String name : List.of("allOf", "anyOf", "oneOf")) {
            for (int index = 0; index < schema.path(name).size(); index++) {
                if (schema.path(name).get(index) instanceof ObjectNode part) {
                    malformed(part, path + "." + name + "[" + index + "]", errors);
                }
            }
        }
    }

    @Override
    public List<Cause> validateExpressions(
            ObjectNode schema, String path, @Nullable ObjectNode stored) {
        if (!hasRules(schema) || schema.equals(stored)) {
            return List.of();
        }
        List<Cause> objections = RuleExpressionValidator.validate(schema, path);
        if (objections.isEmpty() || stored == null) {
            return objections;
        }
        var accepted = new HashSet<>(RuleExpressionValidator.validate(stored, path));
        return objections.stream().filter(each -> !accepted.contains(each)).toList();
    }

    private static boolean hasRules(ObjectNode schema) {
        return schema.findValue(ValidationRule.FIELD) != null;
    }

    @Override
    public CelRuleValidator compile(ObjectNode schema) {
        RuleTree rules = hasRules(schema) ? RuleTree.of(schema.deepCopy()) : null;
        if (rules == null) {
            return (object, old) -> ValidationResult.ACCEPTED;
        }
        StructuralSchema structure = StructuralSchema.of(schema);
        return (object, old) -> {
            RuleViolationCollector errors =
                    RuleEvaluator.of(rules, object, CorrelatedValue.of(structure, object, old));
            return new ValidationResult(errors.causes(), errors.warnings());
        };
    }
}
