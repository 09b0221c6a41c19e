package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.OptionalValue;

/** Operators that do not need the value of all their operands. */
final class LogicNodes {

    private LogicNodes() {}

    private static boolean truth(Object value) {
        if (value instanceof Boolean truth) {
            return truth;
        }
        throw CelException.noSuchOverload();
    }

    /**
     * {@code &&} and {@code ||}: one operand that decides is enough, also where the other one
     * fails.
     *
     * @param deciding false for {@code &&}, true for {@code ||}
     */
    record AndOr(EvalNode left, EvalNode right, boolean deciding) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            boolean first;
            try {
                first = truth(left.evaluate(frame));
            } catch (CelException failure) {
                if (truth(right.evaluate(frame)) == deciding) {
                    return deciding;
                }
                throw failure;
            }
            return first == deciding ? deciding : (Object) truth(right.evaluate(frame));
        }
    }

    record Conditional(EvalNode condition, EvalNode then, EvalNode otherwise) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            return truth(condition.evaluate(frame))
                    ? then.evaluate(frame)
                    : otherwise.evaluate(frame);
        }
    }

    /**
     * {@code or} and {@code orValue} of optional values.
     *
     * @param unwrap whether the content is wanted, not the optional value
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

    /** Whether a loop goes on: a failed condition does not end it. */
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
