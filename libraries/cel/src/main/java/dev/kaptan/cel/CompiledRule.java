package dev.kaptan.cel;

import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.schema.SchemaType;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A CEL validation rule with its compiled expressions.
 *
 * @param program the compiled rule, or null if it does not compile
 * @param error the compile error, or null
 * @param message the compiled {@code messageExpression}, if present and valid
 * @param messageError the compile error of {@code messageExpression}, or null
 */
record CompiledRule(
        ValidationRule declaration,
        @Nullable CelProgram program,
        @Nullable String error,
        @Nullable CelProgram message,
        @Nullable String messageError) {

    static final String SELF = "self";
    static final String OLD_SELF = "oldSelf";

    /** Compiles the rules of one schema. */
    static List<CompiledRule> compileAll(List<ValidationRule> rules, SchemaType type) {
        ExpressionEnvironment plain = null;
        ExpressionEnvironment optional = null;
        var compiled = new ArrayList<CompiledRule>();
        for (ValidationRule rule : rules) {
            if (rule.isOldSelfOptional()) {
                optional = optional == null ? environment(type, true) : optional;
                compiled.add(compile(rule, optional));
            } else {
                plain = plain == null ? environment(type, false) : plain;
                compiled.add(compile(rule, plain));
            }
        }
        return compiled;
    }

    private static ExpressionEnvironment environment(SchemaType type, boolean optional) {
        DeclaredType self = type.declared();
        return ExpressionEnvironment.forRules(
                Map.of(SELF, self, OLD_SELF, optional ? DeclaredType.optional(self) : self), self);
    }

    private static CompiledRule compile(ValidationRule rule, ExpressionEnvironment environment) {
        CelProgram program = null;
        String error = null;
        try {
            program = environment.compile(rule.rule());
            if (!program.resultType().equals("bool")) {
                program = null;
                error = "cel expression must evaluate to a bool";
            }
        } catch (CompileException e) {
            error = e.getMessage();
        }
        CelProgram message = null;
        String messageError = null;
        if (program != null && !rule.messageExpression().isEmpty()) {
            try {
                message = environment.compile(rule.messageExpression());
                if (!message.resultType().equals("string")) {
                    message = null;
                    messageError = "messageExpression must evaluate to a string";
                }
            } catch (CompileException e) {
                messageError = "messageExpression " + e.getMessage();
            }
        }
        return new CompiledRule(rule, program, error, message, messageError);
    }

    boolean usesOldSelf() {
        return program != null && program.uses(OLD_SELF);
    }
}
