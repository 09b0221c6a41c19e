package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.AdmissionCelCompiler;
import dev.kaptan.api.engine.admission.policy.MutatingPolicy.Mutation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.ExpressionEnvironment;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;

/** Compiles the expressions of MutatingAdmissionPolicies. */
final class MutatingPolicyCompiler {

    private MutatingPolicyCompiler() {}

    /** Compiles a policy and adds its expression errors to {@code errors}. */
    static MutatingPolicy compile(ObjectNode json, FieldErrors errors) {
        var compiler = new CommonPolicyCompiler(json, errors);
        CommonPolicyParts policyParts = compiler.definition();
        ExpressionEnvironment environment =
                AdmissionCelCompiler.patchEnvironment(compiler.declared());
        var mutations = new ArrayList<Mutation>();
        compiler.forEachElement(
                "mutations",
                (path, each) ->
                        mutations.add(mutation(path, each, environment, compiler.expressions())));
        return new MutatingPolicy(
                policyParts,
                Json.text(policyParts.spec(), "reinvocationPolicy").equals("IfNeeded"),
                mutations);
    }

    private static Mutation mutation(
            String path,
            ObjectNode json,
            ExpressionEnvironment environment,
            AdmissionCelCompiler celCompiler) {
        boolean applied = Json.text(json, "patchType").equals("ApplyConfiguration");
        String field = applied ? "applyConfiguration" : "jsonPatch";
        String type = applied ? "Object" : "list(JSONPatch)";
        String text = Json.text(json, field, "expression");
        String place = path + "." + field + ".expression";
        // Skips an absent field, which the policy's regular validation reports.
        CelProgram program =
                json.has(field) ? celCompiler.compileTyped(type, environment, text, place) : null;
        return new Mutation(applied, text, program);
    }
}
