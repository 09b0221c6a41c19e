package dev.kaptan.api.model.rule;

import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Validates and compiles the CEL rules in {@code x-kubernetes-validations} (<a
 * href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/2876-crd-validation-expression-language">KEP-2876</a>).
 */
public interface ValidationRuleCompiler {

    /**
     * Validates the rule declarations of a schema without parsing their expressions. Reports
     * missing rules, messages with line breaks, unknown reasons and unresolvable field paths.
     *
     * @param schema the {@code openAPIV3Schema} of a version
     * @param path its field path, such as {@code spec.validation.openAPIV3Schema}
     */
    List<Cause> validateDeclarations(ObjectNode schema, String path);

    /**
     * Reports expressions that do not compile, have the wrong type or may exceed the cost limit.
     * Call it only for a schema without other errors.
     *
     * @param stored the CRD's previous schema, or null if it is new; previously accepted rules are
     *     exempt from the cost limit
     */
    List<Cause> validateExpressions(ObjectNode schema, String path, @Nullable ObjectNode stored);

    /**
     * Returns the validator for an accepted schema. This is cheap, because expressions are compiled
     * when the first object is validated.
     */
    CelRuleValidator compile(ObjectNode schema);
}
