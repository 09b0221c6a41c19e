package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.match.Conditions;
import dev.kaptan.api.engine.match.Expressions;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.policy.Definition.Named;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.cel.program.Environment;
import dev.kaptan.cel.program.Program;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Compiles the conditions and variables of a policy, and tells what its other expressions can name.
 */
final class DefinitionCompiler {

    private static final Set<String> SCALARS = Set.of("bool", "int", "uint", "double", "string");

    /** Reads an element of a list of the spec. */
    interface Part {
        void read(String path, ObjectNode json);
    }

    private final String name;
    private final ObjectNode spec;
    private final Expressions expressions;
    private final Map<String, DeclaredType> known = new LinkedHashMap<>();

    /**
     * @param errors what is wrong with expressions is added
     */
    DefinitionCompiler(ObjectNode policy, FieldErrors errors) {
        this.name = Meta.name(policy);
        this.spec = Json.ensureObject(policy, "spec");
        this.expressions = new Expressions(errors);
    }

    Expressions expressions() {
        return expressions;
    }

    /** To be called once, before {@link #declared}. */
    Definition definition() {
        Environment plain = Expressions.environment(parameters());
        var conditions = Conditions.read(spec, "spec", plain, expressions);
        var variables = new ArrayList<Named>();
        each(
                "variables",
                (path, variable) -> {
                    String variableName = Json.text(variable, "name");
                    String text = Json.text(variable, "expression");
                    Environment environment = Expressions.environment(declared());
                    Program program = expressions.any(environment, text, path + ".expression");
                    variables.add(new Named(variableName, program));
                    known.put(variableName, type(program));
                });
        return new Definition(name, spec, conditions, variables);
    }

    /** A validation may be nothing but a variable: its type must be known, then. */
    private static DeclaredType type(@Nullable Program program) {
        return program != null && SCALARS.contains(program.resultType())
                ? DeclaredType.scalar(program.resultType(), 0, 1)
                : DeclaredType.DYN;
    }

    void each(String list, Part part) {
        int index = 0;
        for (ObjectNode json : Json.objectsAt(spec, list)) {
            part.read("spec." + list + "[" + index++ + "]", json);
        }
    }

    /** The parameters and all variables that were compiled so far. */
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
