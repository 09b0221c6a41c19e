package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.match.Expressions;
import dev.kaptan.api.engine.policy.Definition.Named;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.cel.program.Environment;
import dev.kaptan.cel.program.Program;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;

/** Compiles the expressions of ValidatingAdmissionPolicies. */
final class PolicyCompiler {

    private PolicyCompiler() {}

    /**
     * @param errors what is wrong with expressions is added
     */
    static Policy compile(ObjectNode json, FieldErrors errors) {
        var compiler = new DefinitionCompiler(json, errors);
        Definition definition = compiler.definition();
        Environment whole = Expressions.environment(compiler.declared());
        Expressions expressions = compiler.expressions();
        var validations = new ArrayList<Policy.Validation>();
        compiler.each(
                "validations",
                (path, each) -> validations.add(validation(path, each, whole, expressions)));
        var annotations = new ArrayList<Named>();
        compiler.each(
                "auditAnnotations",
                (path, each) -> {
                    String text = Json.text(each, "valueExpression");
                    Program program = expressions.any(whole, text, path + ".valueExpression");
                    annotations.add(new Named(Json.text(each, "key"), program));
                });
        return new Policy(definition, validations, annotations);
    }

    private static Policy.Validation validation(
            String path, ObjectNode json, Environment environment, Expressions expressions) {
        String text = Json.text(json, "expression");
        String message = Json.text(json, "messageExpression");
        Program said = null;
        if (!message.isBlank()) {
            said = expressions.ofType("string", environment, message, path + ".messageExpression");
        }
        return new Policy.Validation(
                text,
                expressions.bool(environment, text, path + ".expression"),
                Json.text(json, "message"),
                said,
                Json.text(json, "reason"));
    }
}
