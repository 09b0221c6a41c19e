package dev.kaptan.api.engine.admission.match;

import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Evaluates the CEL expressions for one request within a shared cost budget. Not thread-safe. */
public final class CelEvaluator {

    /** Upstream's {@code PerCallLimit}. */
    private static final long PER_CALL_LIMIT = 1_000_000;

    private final Map<String, Object> values;
    private long remainingBudget;

    /**
     * Creates an evaluator.
     *
     * @param values the variable values, which are copied
     * @param limit the total cost budget for all expressions
     */
    public CelEvaluator(Map<String, Object> values, long limit) {
        this.values = new HashMap<>(values);
        this.remainingBudget = limit;
    }

    public void put(String variable, Object value) {
        values.put(variable, value);
    }

    /**
     * Evaluates an expression and charges its cost to the budget.
     *
     * @param program null if the expression did not compile
     * @throws CelException if the evaluation fails
     */
    public Object evaluate(@Nullable CelProgram program) {
        if (program == null) {
            throw new CelException("the expression does not compile");
        }
        if (remainingBudget <= 0) {
            throw new CelException(
                    "validation failed due to running out of cost budget, no further validation"
                            + " rules will be run");
        }
        var budget = new CostBudget(Math.min(PER_CALL_LIMIT, remainingBudget));
        try {
            return program.evaluate(values, budget);
        } catch (CostExceededException e) {
            throw new CelException(String.valueOf(e.getMessage()));
        } finally {
            remainingBudget -= budget.cost();
        }
    }

    /** Returns the user-facing message for a failed expression. */
    public static String errorMessage(String expression, CelException error) {
        return "expression '%s' resulted in error: %s".formatted(expression, error.getMessage());
    }
}
