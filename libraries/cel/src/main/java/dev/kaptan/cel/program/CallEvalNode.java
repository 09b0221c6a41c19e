package dev.kaptan.cel.program;

import dev.kaptan.cel.library.LibraryFunction;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;

import java.util.List;

/** The evaluation node for a function call. The cost is charged before the call. */
record CallEvalNode(LibraryFunction function, RuntimeCallCost cost, List<EvalNode> arguments)
        implements EvalNode {

    CallEvalNode {
        arguments = List.copyOf(arguments);
    }

    @Override
    public Object evaluate(Frame frame) {
        var values = new Object[arguments.size()];
        for (int index = 0; index < values.length; index++) {
            values[index] = arguments.get(index).evaluate(frame);
        }
        frame.budget().charge(cost.of(values));
        return call(function, values, frame.budget());
    }

    /**
     * Calls a function.
     *
     * @throws CelException if an argument has the wrong type
     */
    static Object call(LibraryFunction function, Object[] values, CostBudget budget) {
        try {
            return function.call(values, budget);
        } catch (ClassCastException otherTypes) {
            throw CelException.noSuchOverload();
        }
    }
}
