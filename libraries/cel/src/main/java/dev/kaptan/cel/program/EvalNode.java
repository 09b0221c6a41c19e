package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CostBudget;

import org.jspecify.annotations.Nullable;

/** A node of a compiled CEL program. Nodes are immutable, and evaluation state is in the frame. */
interface EvalNode {

    /**
     * The state of one evaluation.
     *
     * @param slots the variable values, null if unbound
     */
    record Frame(@Nullable Object[] slots, CostBudget budget) {}

    Object evaluate(Frame frame);

    /** A constant value. */
    record Constant(Object value) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            return value;
        }
    }
}
