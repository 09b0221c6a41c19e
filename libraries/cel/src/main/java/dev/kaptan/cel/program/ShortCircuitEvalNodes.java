package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.OptionalValue;

/** The evaluation nodes for short-circuiting operators. */
final class ShortCircuitEvalNodes {

    private ShortCircuitEvalNodes() {}

    private static boolean asBoolean(Object value) {
        if (value instanceof Boolean truth) {
            return truth;
        }
        throw CelException.noSuchOverload();
    }

    /**
     * Evaluates {@code &&} or {@code ||}. If either operand equals {@code shortCircuitValue}, an
     * error in the other is ignored.
     *
     * @param shortCircuitValue false for {@code &&}, true for {@code ||}
     */
    record AndOr(EvalNode left, EvalNode right, boolean shortCircuitValue) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            boolean first;
            try {
                first = asBoolean(left.evaluate(frame));
            } catch (CelException failure) {
                if (asBoolean(right.evaluate(frame)) == shortCircuitValue) {
                    return shortCircuitValue;
                }
                throw failure;
            }
            return first == shortCircuitValue
                    ? shortCircuitValue
                    : (Object) asBoolean(right.evaluate(frame));
        }
    }

    record Conditional(EvalNode condition, EvalNode then, EvalNode otherwise) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            return asBoolean(condition.evaluate(frame))
                    ? then.evaluate(frame)
                    : otherwise.evaluate(frame);
        }
    }

    /**
     * The optional functions {@code or} and {@code orValue}.
     *
     * @param unwrap whether to return the content instead of the optional
     */
    record OptionalOr(EvalNode optional, EvalNode otherwise, boolean unwrap) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            frame.budget().charge(1);
            if (!(optional.evaluate(frame) instanceof OptionalValue value)) {
                throw CelException.noSuchOverload();
            }
            if (value.content() == null) {
                return otherwise.evaluate(frame);
            }
            return unwrap ? value.content() : value;
        }
    }

    /** A comprehension's loop condition. It treats an error as true, so that the loop continues. */
    record NotStrictlyFalse(EvalNode operand) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            frame.budget().charge(1);
            try {
                return !Boolean.FALSE.equals(operand.evaluate(frame));
            } catch (CelException failed) {
                return true;
            }
        }
    }
}
