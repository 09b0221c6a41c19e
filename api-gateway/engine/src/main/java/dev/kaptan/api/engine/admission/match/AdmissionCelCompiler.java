package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.cel.library.AuthorizationCheck;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Compiles admission CEL expressions and collects their errors. */
public final class AdmissionCelCompiler {

    private AdmissionCelCompiler() {}

    /**
     * Returns an environment with the variables of {@link AdmissionMatchContext#values} and
     * additional ones.
     *
     * @param extraVariables the additional variables' types by name
     */
    public static ExpressionEnvironment environment(Map<String, DeclaredType> extraVariables) {
        return new ExpressionEnvironment(declared(extraVariables));
    }

    /** Like {@link #environment}, for expressions that produce patches. */
    public static ExpressionEnvironment patchEnvironment(Map<String, DeclaredType> extraVariables) {
        return ExpressionEnvironment.forPatches(declared(extraVariables));
    }

    private static Map<String, DeclaredType> declared(Map<String, DeclaredType> extraVariables) {
        var declared = new HashMap<>(extraVariables);
        declared.put("object", DeclaredType.DYN);
        declared.put("oldObject", DeclaredType.DYN);
        declared.put("namespaceObject", DeclaredType.DYN);
        declared.put("request", CelRequestVariable.TYPE.declared());
        declared.put("authorizer", DeclaredType.named(AuthorizationCheck.AUTHORIZER));
        declared.put("authorizer.requestResource", DeclaredType.named(AuthorizationCheck.RESOURCE));
        return declared;
    }

    /** Compiles a boolean expression; returns null if it is invalid. */
    public static @Nullable CelProgram compileBoolean(
            ExpressionEnvironment environment, Field expression) {
        return compileTyped("bool", environment, expression);
    }

    /** Compiles an expression of the given type; returns null if it is invalid. */
    public static @Nullable CelProgram compileTyped(
            String type, ExpressionEnvironment environment, Field expression) {
        CelProgram program = compile(environment, expression);
        if (program != null && !program.resultType().equals(type)) {
            expression.invalid("must evaluate to " + type + " but got " + program.resultType());
            return null;
        }
        return program;
    }

    /** Compiles an expression of any type; returns null if it does not compile. */
    public static @Nullable CelProgram compile(
            ExpressionEnvironment environment, Field expression) {
        if (expression.text().isBlank()) {
            expression.required("expression is not specified");
            return null;
        }
        try {
            return environment.compile(expression.text());
        } catch (CompileException e) {
            expression.invalid(String.valueOf(e.getMessage()));
            return null;
        }
    }
}
