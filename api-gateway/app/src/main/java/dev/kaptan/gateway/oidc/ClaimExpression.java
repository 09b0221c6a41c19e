package dev.kaptan.gateway.oidc;

import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.schema.JsonToCelConverter;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelNull;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A CEL expression over {@code claims} or {@code user}. */
record ClaimExpression(String text, String variable, CelProgram program) {

    private static final long MAX_COST = 1_000_000;

    /**
     * Compiles an expression.
     *
     * @throws IllegalArgumentException naming the field, if the expression does not compile
     */
    static ClaimExpression of(String text, String variable, String field) {
        try {
            var environment = new ExpressionEnvironment(Map.of(variable, DeclaredType.DYN));
            return new ClaimExpression(text, variable, environment.compile(text));
        } catch (CompileException e) {
            throw new IllegalArgumentException(field + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether an expression's text refers to a claim. */
    static boolean referencesClaim(String claim, String text) {
        return Pattern.compile(
                        "claims\\s*(\\.\\s*|\\[\\s*)\\??\\s*['\"]?" + Pattern.quote(claim) + "\\b")
                .matcher(text)
                .find();
    }

    private Object evaluate(JsonNode value) {
        try {
            return program.evaluate(
                    Map.of(variable, JsonToCelConverter.of(value)), new CostBudget(MAX_COST));
        } catch (CelException | CostExceededException e) {
            throw new InvalidTokenException(
                    "expression '" + text + "' resulted in error: " + e.getMessage());
        }
    }

    boolean isTrue(JsonNode value) {
        return Boolean.TRUE.equals(evaluate(value));
    }

    /** Evaluates to a string or a list of strings, dropping empty strings and null. */
    List<String> strings(JsonNode value) {
        var found = new ArrayList<String>();
        switch (evaluate(value)) {
            case String one -> found.add(one);
            case CelNull _ -> {}
            case List<?> many -> {
                for (Object each : many) {
                    if (!(each instanceof String one)) {
                        throw notStrings();
                    }
                    found.add(one);
                }
            }
            default -> throw notStrings();
        }
        found.removeIf(String::isEmpty);
        return found;
    }

    private InvalidTokenException notStrings() {
        return new InvalidTokenException(
                "expression '" + text + "' is neither a string nor a list of strings");
    }
}
