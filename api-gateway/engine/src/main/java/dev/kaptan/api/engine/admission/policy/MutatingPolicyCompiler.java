package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.AdmissionCelCompiler;
import dev.kaptan.api.engine.admission.policy.MutatingPolicy.Mutation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.ExpressionEnvironment;

import java.util.ArrayList;

/** Compiles the expressions of MutatingAdmissionPolicies. */
final class MutatingPolicyCompiler {

    private MutatingPolicyCompiler() {}

    /** Compiles a policy and adds its expression errors to {@code errors}. */
    static MutatingPolicy compile(Field policy) {
        var compiler = new CommonPolicyCompiler(policy);
        CommonPolicyParts policyParts = compiler.definition();
        ExpressionEnvironment environment =
                AdmissionCelCompiler.patchEnvironment(compiler.declared());
        var mutations = new ArrayList<Mutation>();
        policy.get("spec", "mutations")
                .items()
                .forEach(each -> mutations.add(mutation(each, environment)));
        return new MutatingPolicy(
                policyParts,
                Json.text(policyParts.spec(), "reinvocationPolicy").equals("IfNeeded"),
                mutations);
    }

    private static Mutation mutation(Field mutation, ExpressionEnvironment environment) {
        boolean applied = mutation.get("patchType").is("ApplyConfiguration");
        Field patch = mutation.get(applied ? "applyConfiguration" : "jsonPatch");
        String type = applied ? "Object" : "list(JSONPatch)";
        Field expression = patch.get("expression");
        // Skips an absent field, which the policy's regular validation reports.
        CelProgram program =
                patch.isSet()
                        ? AdmissionCelCompiler.compileTyped(type, environment, expression)
                        : null;
        return new Mutation(applied, expression.text(), program);
    }
}
