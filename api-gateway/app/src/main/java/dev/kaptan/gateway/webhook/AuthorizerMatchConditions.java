package dev.kaptan.gateway.webhook;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.schema.SchemaType;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The CEL match conditions that select requests for an authorization webhook. They see a
 * SubjectAccessReview's spec as {@code request}.
 */
final class AuthorizerMatchConditions {

    private static final int MAX_CONDITIONS = 64;
    private static final long MAX_COST = 1_000_000;
    private static final String TEXT = "{\"type\": \"string\"}";
    private static final String SELECTOR =
            """
            {"type": "object", "properties": {"rawSelector": TEXT, "requirements": {"type": "array",
              "items": {"type": "object", "properties": {"key": TEXT, "operator": TEXT,
                "values": {"type": "array", "items": TEXT}}}}}}
            """;
    private static final String SCHEMA =
            """
            {"type": "object", "properties": {
              "resourceAttributes": {"type": "object", "properties": {
                "namespace": TEXT, "verb": TEXT, "group": TEXT, "version": TEXT, "resource": TEXT, "subresource": TEXT,
                "name": TEXT, "fieldSelector": SELECTOR, "labelSelector": SELECTOR}},
              "nonResourceAttributes": {"type": "object", "properties": {"path": TEXT, "verb": TEXT}},
              "user": TEXT, "uid": TEXT, "groups": {"type": "array", "items": TEXT},
              "extra": {"type": "object", "additionalProperties": {"type": "array", "items": TEXT}}}}
            """;
    private static final SchemaType REQUEST =
            Objects.requireNonNull(
                    SchemaType.of(
                            (ObjectNode)
                                    Json.parse(
                                            SCHEMA.replace("SELECTOR", SELECTOR)
                                                    .replace("TEXT", TEXT)),
                            "kubernetes.SubjectAccessReviewSpec",
                            false));

    private final List<CelProgram> programs;

    private AuthorizerMatchConditions(List<CelProgram> programs) {
        this.programs = List.copyOf(programs);
    }

    /**
     * Compiles the conditions.
     *
     * @param field the field path to use in error messages
     * @throws IllegalArgumentException naming the invalid condition
     */
    static AuthorizerMatchConditions compile(List<String> expressions, String field) {
        if (expressions.size() > MAX_CONDITIONS) {
            throw new IllegalArgumentException(
                    field + ": must have at most " + MAX_CONDITIONS + " items");
        }
        var environment = new ExpressionEnvironment(Map.of("request", REQUEST.declared()));
        var seen = new HashSet<String>();
        var programs = new ArrayList<CelProgram>();
        for (String expression : expressions) {
            String place = field + "[" + programs.size() + "].expression: ";
            try {
                CelProgram program = environment.compile(expression);
                if (!program.resultType().equals("bool") || !seen.add(expression)) {
                    throw new IllegalArgumentException(
                            place
                                    + (seen.contains(expression)
                                            ? "Duplicate value"
                                            : "must evaluate to bool"));
                }
                programs.add(program);
            } catch (CompileException e) {
                throw new IllegalArgumentException(place + e.getMessage(), e);
            }
        }
        return new AuthorizerMatchConditions(programs);
    }

    /**
     * Returns whether all conditions are true. A false condition takes precedence over evaluation
     * errors.
     *
     * @throws CelException if some conditions fail to evaluate and the others are true
     */
    boolean matches(ObjectNode spec) {
        if (programs.isEmpty()) {
            return true;
        }
        Map<String, Object> values = Map.of("request", REQUEST.valueOf(spec));
        CelException failure = null;
        for (CelProgram program : programs) {
            try {
                if (!Boolean.TRUE.equals(program.evaluate(values, new CostBudget(MAX_COST)))) {
                    return false;
                }
            } catch (CelException e) {
                failure = e;
            } catch (CostExceededException e) {
                failure = new CelException(String.valueOf(e.getMessage()));
            }
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }
}
