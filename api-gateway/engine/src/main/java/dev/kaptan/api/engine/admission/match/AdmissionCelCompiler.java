package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.cel.library.AuthorizationCheck;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Compiles expressions about writes and notes what is wrong with them. */
public final class AdmissionCelCompiler {

    private final FieldErrors errors;

    public AdmissionCelCompiler(FieldErrors errors) {
        this.errors = errors;
    }

    /**
     * What expressions can name: the variables of {@link AdmissionMatchContext#values} and others.
     * @param further types by name
     */
    public static ExpressionEnvironment environment(Map<String, DeclaredType> further) {
        return new ExpressionEnvironment(declared(further));
    }

    /** As {@link #environment}, for expressions that make patches. */
    public static ExpressionEnvironment ofPatches(Map<String, DeclaredType> further) {
        return ExpressionEnvironment.ofPatches(declared(further));
    }

    private static Map<String, DeclaredType> declared(Map<String, DeclaredType> further) {
        var declared = new HashMap<>(further);
        declared.put("object", DeclaredType.DYN);
        declared.put("oldObject", DeclaredType.DYN);
        declared.put("namespaceObject", DeclaredType.DYN);
        declared.put("request", CelRequestVariable.TYPE.declared());
        declared.put("authorizer", DeclaredType.named(AuthorizationCheck.AUTHORIZER));
        declared.put("authorizer.requestResource", DeclaredType.named(AuthorizationCheck.RESOURCE));
        return declared;
    }

    /** A condition; null where the expression is none. */
    public @Nullable CelProgram bool(ExpressionEnvironment environment, String text, String path) {
        return ofType("bool", environment, text, path);
    }

    /** An expression of a type; null where it is none. */
    public @Nullable CelProgram ofType(
            String type, ExpressionEnvironment environment, String text, String path) {
        CelProgram program = any(environment, text, path);
        if (program != null && !program.resultType().equals(type)) {
            errors.invalid(
                    path, text, "must evaluate to " + type + " but got " + program.resultType());
            return null;
        }
        return program;
    }

    /** An expression of any type; null where it does not compile. */
    public @Nullable CelProgram any(ExpressionEnvironment environment, String text, String path) {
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
