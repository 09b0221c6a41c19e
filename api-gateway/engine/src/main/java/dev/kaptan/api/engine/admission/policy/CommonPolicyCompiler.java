package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.AdmissionCelCompiler;
import dev.kaptan.api.engine.admission.match.MatchConditions;
import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.cel.program.CelProgram;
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

    private final String name;
    private final Field spec;
    private final Map<String, DeclaredType> known = new LinkedHashMap<>();

    CommonPolicyCompiler(Field policy) {
        var json = (ObjectNode) policy.value();
        this.name = MetadataFields.name(json);
        this.spec = policy.get("spec").with(Json.ensureObject(json, "spec"));
    }

    /** Compiles the match conditions and variables. Call once, before {@link #declared}. */
    CommonPolicyParts definition() {
        var conditions = MatchConditions.read(spec, AdmissionCelCompiler.environment(parameters()));
        var variables = new ArrayList<NamedProgram>();
        for (Field variable : spec.get("variables").items()) {
            String variableName = variable.get("name").text();
            CelProgram program =
                    AdmissionCelCompiler.compile(
                            AdmissionCelCompiler.environment(declared()),
                            variable.get("expression"));
            variables.add(new NamedProgram(variableName, program));
            known.put(variableName, type(program));
        }
        return new CommonPolicyParts(name, (ObjectNode) spec.value(), conditions, variables);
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

    /** Returns the declarations of the parameters and of all variables compiled so far. */
    Map<String, DeclaredType> declared() {
        Map<String, DeclaredType> declared = parameters();
        declared.put("variables", DeclaredType.object("kubernetes.variables", known, 0));
        return declared;
    }

    private Map<String, DeclaredType> parameters() {
        var declared = new HashMap<String, DeclaredType>();
        if (spec.get("paramKind").isObject()) {
            declared.put("params", DeclaredType.DYN);
        }
        return declared;
    }
}
