package dev.kaptan.api.engine.match;

import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.cel.library.AccessCheck;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.Environment;
import dev.kaptan.cel.program.Program;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Compiles expressions about writes and notes what is wrong with them. */
public final class Expressions {

    private final FieldErrors errors;

    public Expressions(FieldErrors errors) {
        this.errors = errors;
    }

    /**
     * What expressions can name: the variables of {@link Subject#values} and others.
     *
     * @param further types by name
     */
    public static Environment environment(Map<String, DeclaredType> further) {
        return new Environment(declared(further));
    }

    /** As {@link #environment}, for expressions that make patches. */
    public static Environment ofPatches(Map<String, DeclaredType> further) {
        return Environment.ofPatches(declared(further));
    }

    private static Map<String, DeclaredType> declared(Map<String, DeclaredType> further) {
        var declared = new HashMap<>(further);
        declared.put("object", DeclaredType.DYN);
        declared.put("oldObject", DeclaredType.DYN);
        declared.put("namespaceObject", DeclaredType.DYN);
        declared.put("request", RequestAttributes.TYPE.declared());
        declared.put("authorizer", DeclaredType.named(AccessCheck.AUTHORIZER));
        declared.put("authorizer.requestResource", DeclaredType.named(AccessCheck.RESOURCE));
        return declared;
    }

    /** A condition; null where the expression is none. */
    public @Nullable Program bool(Environment environment, String text, String path) {
        return ofType("bool", environment, text, path);
    }

    /** An expression of a type; null where it is none. */
    public @Nullable Program ofType(
            String type, Environment environment, String text, String path) {
        Program program = any(environment, text, path);
        if (program != null && !program.resultType().equals(type)) {
            errors.invalid(
                    path, text, "must evaluate to " + type + " but got " + program.resultType());
            return null;
        }
        return program;
    }

    /** An expression of any type; null where it does not compile. */
    public @Nullable Program any(Environment environment, String text, String path) {
        if (text.isBlank()) {
            errors.required(path, "expression is not specified");
            return null;
        }
        try {
            return environment.compile(text);
        } catch (CompileException e) {
            errors.invalid(path, text, String.valueOf(e.getMessage()));
            return null;
        }
    }
}
