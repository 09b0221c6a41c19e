package dev.kaptan.api.engine.admission.match;

import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Evaluates expressions about one write within a common cost limit. For one thread. */
public final class CelEvaluator {

    /** Upstream's {@code PerCallLimit}. */
    private static final long LIMIT_OF_CALL = 1_000_000;

    private final Map<String, Object> values;
    private long left;

    /**
     * @param values of the variables; copied
     * @param limit of the cost of all expressions together
     */
    public CelEvaluator(Map<String, Object> values, long limit) {
        this.values = new HashMap<>(values);
        this.left = limit;
    }

    public void put(String variable, Object value) {
        values.put(variable, value);
    }

    /**
     * @param program null where the expression does not compile
     * @throws CelException where there is no value
     */
    public Object evaluate(@Nullable CelProgram program) {
        if (program == null) {
            throw new CelException("the expression does not compile");
        }
        if (left <= 0) {
            throw new CelException(
                    "validation failed due to running out of cost budget, no further validation"
                            + " rules will be run");
        }
        var budget = new CostBudget(Math.min(LIMIT_OF_CALL, left));
        try {
            return program.evaluate(values, budget);
        } catch (CostExceededException e) {
            throw new CelException(String.valueOf(e.getMessage()));
        } finally {
            left -= budget.cost();
        }
    }

    /** What users hear of an expression without a value. */
    public static String failed(String expression, CelException error) {
        return "expression '%s' resulted in error: %s".formatted(expression, error.getMessage());
    }
}
