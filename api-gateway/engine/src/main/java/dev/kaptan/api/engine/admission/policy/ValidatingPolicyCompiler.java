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

    /** Compiles a policy and adds its expression errors to {@code errors}. */
    static ValidatingPolicy compile(ObjectNode json, FieldErrors errors) {
        var compiler = new CommonPolicyCompiler(json, errors);
        CommonPolicyParts policyParts = compiler.definition();
        ExpressionEnvironment whole = AdmissionCelCompiler.environment(compiler.declared());
        AdmissionCelCompiler celCompiler = compiler.expressions();
        var validations = new ArrayList<ValidatingPolicy.Validation>();
        compiler.forEachElement(
                "validations",
                (path, each) -> validations.add(validation(path, each, whole, celCompiler)));
        var annotations = new ArrayList<NamedProgram>();
        compiler.forEachElement(
                "auditAnnotations",
                (path, each) -> {
                    String text = Json.text(each, "valueExpression");
                    CelProgram program =
                            celCompiler.compile(whole, text, path + ".valueExpression");
                    annotations.add(new NamedProgram(Json.text(each, "key"), program));
                });
        return new ValidatingPolicy(policyParts, validations, annotations);
    }

    private static ValidatingPolicy.Validation validation(
            String path,
            ObjectNode json,
            ExpressionEnvironment environment,
            AdmissionCelCompiler celCompiler) {
        String text = Json.text(json, "expression");
        String message = Json.text(json, "messageExpression");
        CelProgram messageProgram = null;
        if (!message.isBlank()) {
            messageProgram =
                    celCompiler.compileTyped(
                            "string", environment, message, path + ".messageExpression");
        }
        return new ValidatingPolicy.Validation(
                text,
                celCompiler.compileBoolean(environment, text, path + ".expression"),
                Json.text(json, "message"),
                messageProgram,
                Json.text(json, "reason"));
    }
}
