package dev.kaptan.api.model.rule;

import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Understands {@code x-kubernetes-validations} (<a
 * href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/2876-crd-validation-expression-language">KEP-2876</a>).
 */
public interface ValidationRuleCompiler {

    /**
     * What is wrong with how rules are written in a schema, without reading an expression: a rule
     * that is missing, messages with line breaks, unknown reasons, field paths that lead nowhere.
     *
     * @param schema {@code openAPIV3Schema} of a version
     * @param path where it stands, {@code spec.validation.openAPIV3Schema}
     */
    List<Cause> malformed(ObjectNode schema, String path);

    /**
     * What is wrong with the expressions of a schema: those that do not compile, have another type
     * than needed, or may cost too much. Call it for a schema without other errors only.
     *
     * @param stored the schema that the definition had before; null where it is new. What has been
     *     accepted once may cost what it costs.
     */
    List<Cause> objections(ObjectNode schema, String path, @Nullable ObjectNode stored);

    /**
     * The rules of a schema that was accepted. Cheap: expressions are compiled when the first
     * object is checked.
     */
    CelRuleValidator checker(ObjectNode schema);
}
