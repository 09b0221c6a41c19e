package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CostBudget;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A compiled CEL expression. Immutable and thread-safe. */
public final class CelProgram {

    private final EvalNode root;
    private final int slotCount;
    private final List<String> variables;
    private final Set<String> used;
    private final String resultType;
    private final CostRange cost;

    CelProgram(
            EvalNode root,
            int slotCount,
            List<String> variables,
            Set<String> used,
            String resultType,
            CostRange cost) {
        this.root = root;
        this.slotCount = slotCount;
        this.variables = variables;
        this.used = used;
        this.resultType = resultType;
        this.cost = cost;
    }

    /** Returns the expression's type, such as {@code list(string)}. */
    public String resultType() {
        return resultType;
    }

    /** Returns whether the expression references the variable. */
    public boolean uses(String variable) {
        return used.contains(variable);
    }

    /** Returns the estimated worst-case cost, as an unsigned number. */
    public long maxCost() {
        return cost.max();
    }

    /**
     * Evaluates the expression.
     *
     * @param values the variable values; reading a missing one is an error
     * @throws dev.kaptan.cel.value.CelException if evaluation fails
     * @throws dev.kaptan.cel.value.CostExceededException if the budget is exhausted
     */
    public Object evaluate(Map<String, Object> values, CostBudget budget) {
        var slots = new @Nullable Object[slotCount];
        for (int index = 0; index < variables.size(); index++) {
            slots[index] = values.get(variables.get(index));
        }
        return root.evaluate(new EvalNode.Frame(slots, budget));
    }
}
