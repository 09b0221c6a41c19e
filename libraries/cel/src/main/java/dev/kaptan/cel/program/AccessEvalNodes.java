package dev.kaptan.cel.program;

import dev.kaptan.cel.library.OptionalFunctions;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.ObjectValue;
import dev.kaptan.cel.value.OptionalValue;

import org.jspecify.annotations.Nullable;

/** The evaluation nodes for variables and field access. */
final class AccessEvalNodes {

    private AccessEvalNodes() {}

    record Variable(String name, int slot) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            frame.budget().charge(1);
            Object value = frame.slots()[slot];
            if (value == null) {
                throw new CelException("no such attribute(s): " + name);
            }
            if (value instanceof CelException failure) {
                throw failure;
            }
            return value;
        }
    }

    record FieldSelection(EvalNode operand, String name) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            Object container = operand.evaluate(frame);
            frame.budget().charge(1);
            if (container instanceof OptionalValue) {
                return OptionalFunctions.field(container, name);
            }
            Object value = field(container, name);
            if (value == null) {
                throw CelException.noSuchKey(name);
            }
            return value;
        }
    }

    /** The presence test {@code has(operand.name)}. */
    record PresenceTest(EvalNode operand, String name) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            Object container = operand.evaluate(frame);
            return container instanceof OptionalValue optional
                    ? optional.content() != null && field(optional.content(), name) != null
                    : field(container, name) != null;
        }
    }

    private static @Nullable Object field(Object container, String name) {
        return switch (container) {
            case ObjectValue object -> object.field(name);
            case MapValue map -> map.get(name);
            default -> throw CelException.noSuchOverload();
        };
    }
}
