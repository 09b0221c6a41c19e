package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CostBudget;

import org.jspecify.annotations.Nullable;

/** A part of a program that has a value. Immutable: what changes is in the frame. */
interface EvalNode {

    /**
     * What one evaluation works with.
     *
     * @param slots the values of variables, null where one has none
     */
    record Frame(@Nullable Object[] slots, CostBudget budget) {}

    Object evaluate(Frame frame);

    /** A value that is always the same. */
    record Constant(Object value) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            return value;
        }
    }
}
