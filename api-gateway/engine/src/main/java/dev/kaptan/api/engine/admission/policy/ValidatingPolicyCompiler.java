package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.AdmissionCelCompiler;
import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.ExpressionEnvironment;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;

/** Compiles the expressions of ValidatingAdmissionPolicies. */
final class ValidatingPolicyCompiler {

    private ValidatingPolicyCompiler() {}

    /**
     * @param errors what is wrong with expressions is added
     */
    static ValidatingPolicy compile(ObjectNode json, FieldErrors errors) {
        var compiler = new CommonPolicyCompiler(json, errors);
        CommonPolicyParts definition = compiler.definition();
        ExpressionEnvironment whole = AdmissionCelCompiler.environment(compiler.declared());
        AdmissionCelCompiler expressions = compiler.expressions();
        var validations = new ArrayList<ValidatingPolicy.Validation>();
        compiler.each(
                "validations",
                (path, each) -> validations.add(validation(path, each, whole, expressions)));
        var annotations = new ArrayList<NamedProgram>();
        compiler.each(
                "auditAnnotations",
                (path, each) -> {
                    String text = Json.text(each, "valueExpression");
                    CelProgram program = expressions.any(whole, text, path + ".valueExpression");
                    annotations.add(new NamedProgram(Json.text(each, "key"), program));
                });
        return new ValidatingPolicy(definition, validations, annotations);
    }

    private static ValidatingPolicy.Validation validation(
            String path, ObjectNode json, ExpressionEnvironment environment, AdmissionCelCompiler expressions) {
        String text = Json.text(json, "expression");
        String message = Json.text(json, "messageExpression");
        CelProgram said = null;
        if (!message.isBlank()) {
            said = expressions.ofType("string", environment, message, path + ".messageExpression");
        }
        return new ValidatingPolicy.Validation(
                text,
                expressions.bool(environment, text, path + ".expression"),
                Json.text(json, "message"),
                said,
                Json.text(json, "reason"));
    }
}
