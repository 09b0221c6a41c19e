package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.AdmissionCelCompiler;
import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.ExpressionEnvironment;

import java.util.ArrayList;

/** Compiles the expressions of ValidatingAdmissionPolicies. */
final class ValidatingPolicyCompiler {

    private ValidatingPolicyCompiler() {}

    /** Compiles a policy and adds its expression errors to {@code errors}. */
    static ValidatingPolicy compile(Field policy) {
        var compiler = new CommonPolicyCompiler(policy);
        CommonPolicyParts policyParts = compiler.definition();
        ExpressionEnvironment whole = AdmissionCelCompiler.environment(compiler.declared());
        var validations = new ArrayList<ValidatingPolicy.Validation>();
        policy.get("spec", "validations")
                .items()
                .forEach(each -> validations.add(validation(each, whole)));
        var annotations = new ArrayList<NamedProgram>();
        for (Field each : policy.get("spec", "auditAnnotations").items()) {
            CelProgram program = AdmissionCelCompiler.compile(whole, each.get("valueExpression"));
            annotations.add(new NamedProgram(each.get("key").text(), program));
        }
        return new ValidatingPolicy(policyParts, validations, annotations);
    }

    private static ValidatingPolicy.Validation validation(
            Field validation, ExpressionEnvironment environment) {
        Field expression = validation.get("expression");
        Field message = validation.get("messageExpression");
        CelProgram messageProgram =
                message.text().isBlank()
                        ? null
                        : AdmissionCelCompiler.compileTyped("string", environment, message);
        return new ValidatingPolicy.Validation(
                expression.text(),
                AdmissionCelCompiler.compileBoolean(environment, expression),
                validation.get("message").text(),
                messageProgram,
                validation.get("reason").text());
    }
}
