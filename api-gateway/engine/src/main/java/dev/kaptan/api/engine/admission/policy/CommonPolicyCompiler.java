package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.AdmissionCelCompiler;
import dev.kaptan.api.engine.admission.match.MatchConditions;
import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Compiles a policy's match conditions and variables, and provides the declarations for its other
 * expressions.
 */
final class CommonPolicyCompiler {

    private static final Set<String> SCALARS = Set.of("bool", "int", "uint", "double", "string");

    /** Reads one element of a list in the spec. */
    interface ElementReader {
        void read(String path, ObjectNode json);
    }

    private final String name;
    private final ObjectNode spec;
    private final AdmissionCelCompiler celCompiler;
    private final Map<String, DeclaredType> known = new LinkedHashMap<>();

    CommonPolicyCompiler(ObjectNode policy, FieldErrors errors) {
        this.name = MetadataFields.name(policy);
        this.spec = Json.ensureObject(policy, "spec");
        this.celCompiler = new AdmissionCelCompiler(errors);
    }

    AdmissionCelCompiler expressions() {
        return celCompiler;
    }

    /** Compiles the match conditions and variables. Call once, before {@link #declared}. */
    CommonPolicyParts definition() {
        ExpressionEnvironment plain = AdmissionCelCompiler.environment(parameters());
        var conditions = MatchConditions.read(spec, "spec", plain, celCompiler);
        var variables = new ArrayList<NamedProgram>();
        forEachElement(
                "variables",
                (path, variable) -> {
                    String variableName = Json.text(variable, "name");
                    String text = Json.text(variable, "expression");
                    ExpressionEnvironment environment =
                            AdmissionCelCompiler.environment(declared());
                    CelProgram program =
                            celCompiler.compile(environment, text, path + ".expression");
                    variables.add(new NamedProgram(variableName, program));
                    known.put(variableName, type(program));
                });
        return new CommonPolicyParts(name, spec, conditions, variables);
    }

    /**
     * Returns a variable's type if it is scalar, otherwise {@code dyn}. The exact type lets a
     * validation such as {@code variables.ok} type-check as a boolean.
     */
    private static DeclaredType type(@Nullable CelProgram program) {
        return program != null && SCALARS.contains(program.resultType())
                ? DeclaredType.scalar(program.resultType(), 0, 1)
                : DeclaredType.DYN;
    }

    void forEachElement(String list, ElementReader elementReader) {
        int index = 0;
        for (ObjectNode json : Json.objectsAt(spec, list)) {
            elementReader.read("spec." + list + "[" + index++ + "]", json);
        }
    }

    /** Returns the declarations of the parameters and of all variables compiled so far. */
    Map<String, DeclaredType> declared() {
        Map<String, DeclaredType> declared = parameters();
        declared.put("variables", DeclaredType.object("kubernetes.variables", known, 0));
        return declared;
    }

    private Map<String, DeclaredType> parameters() {
        var declared = new HashMap<String, DeclaredType>();
        if (spec.path("paramKind").isObject()) {
            declared.put("params", DeclaredType.DYN);
        }
        return declared;
    }
}
