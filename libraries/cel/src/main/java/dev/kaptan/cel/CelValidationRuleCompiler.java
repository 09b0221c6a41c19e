package dev.kaptan.cel;

import dev.kaptan.api.model.custom.value.CorrelatedValue;
import dev.kaptan.api.model.custom.value.StructuralSchema;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.rule.CelRuleValidator;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/**
 * Compiles and evaluates the Common Expression Language (CEL) validation rules of custom resources.
 *
 * @param release the release whose messages report violations
 */
public record CelValidationRuleCompiler(KubernetesRelease release)
        implements ValidationRuleCompiler {

    /** Creates a compiler for the default release. */
    public CelValidationRuleCompiler() {
        this(KubernetesRelease.DEFAULT);
    }

    @Override
    public List<Cause> validateDeclarations(ObjectNode schema, String path) {
        Field root = Field.of(schema, path);
        malformed(root);
        return root.causes();
    }

    private static void malformed(Field schema) {
        if (!schema.isObject()) {
            return;
        }
        RuleFieldValidator.check(schema);
        for (String name : List.of("additionalProperties", "items", "not")) {
            malformed(schema.get(name));
        }
        schema.get("properties")
                .keys()
                .forEach(name -> malformed(schema.get("properties").key(name)));
        for (String name : List.of("allOf", "anyOf", "oneOf")) {
            schema.get(name).items().forEach(CelValidationRuleCompiler::malformed);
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
            var errors = new RuleViolationCollector(release);
            RuleEvaluator.run(rules, object, CorrelatedValue.of(structure, object, old), errors);
            return new ValidationResult(errors.causes(), errors.warnings());
        };
    }
}
