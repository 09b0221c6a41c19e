package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CostBudget;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A compiled expression. Immutable, for any number of threads. */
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

    /** The type that the expression has, as {@code list(string)}. */
    public String resultType() {
        return resultType;
    }

    /** Whether the expression reads a variable. */
    public boolean uses(String variable) {
        return used.contains(variable);
    }

    /**
     * The most that an evaluation may cost by the sizes that types allow, as an unsigned number.
     */
    public long worstCost() {
        return cost.most();
    }

    /**
     * Evaluates the expression.
     *
     * @param values of the variables; those without one are errors when they are read
     * @throws dev.kaptan.cel.value.CelException if there is no value
     * @throws dev.kaptan.cel.value.CostExceededException if the budget is used up
     */
    public Object evaluate(Map<String, Object> values, CostBudget budget) {
        var slots = new @Nullable Object[slotCount];
        for (int index = 0; index < variables.size(); index++) {
            slots[index] = values.get(variables.get(index));
        }
        return root.evaluate(new EvalNode.Frame(slots, budget));
    }
}
