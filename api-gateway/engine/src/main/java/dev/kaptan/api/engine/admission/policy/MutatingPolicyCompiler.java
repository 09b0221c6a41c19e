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

    /**
     * @param errors what is wrong with expressions is added
     */
    static MutatingPolicy compile(ObjectNode json, FieldErrors errors) {
        var compiler = new CommonPolicyCompiler(json, errors);
        CommonPolicyParts definition = compiler.definition();
        ExpressionEnvironment environment = AdmissionCelCompiler.ofPatches(compiler.declared());
        var mutations = new ArrayList<Mutation>();
        compiler.each(
                "mutations",
                (path, each) ->
                        mutations.add(mutation(path, each, environment, compiler.expressions())));
        return new MutatingPolicy(
                definition,
                Json.text(definition.spec(), "reinvocationPolicy").equals("IfNeeded"),
                mutations);
    }

    private static Mutation mutation(
            String path, ObjectNode json, ExpressionEnvironment environment, AdmissionCelCompiler expressions) {
        boolean applied = Json.text(json, "patchType").equals("ApplyConfiguration");
        String field = applied ? "applyConfiguration" : "jsonPatch";
        String type = applied ? "Object" : "list(JSONPatch)";
        String text = Json.text(json, field, "expression");
        String place = path + "." + field + ".expression";
        // The rules of the kind say what is missing where there is no such field.
        CelProgram program =
                json.has(field) ? expressions.ofType(type, environment, text, place) : null;
        return new Mutation(applied, text, program);
    }
}
