package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.ConstructedObject;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.LiteralMap;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.OptionalValue;
import dev.kaptan.cel.value.TypeValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** The evaluation nodes for list, map and object literals and for comprehensions. */
final class ConstructionEvalNodes {

    static final int LIST_COST = 10;
    static final int MAP_COST = 30;
    static final int OBJECT_COST = 40;

    private ConstructionEvalNodes() {}

    /**
     * An element of a list literal, or a value in a map or object literal.
     *
     * @param optional whether an empty optional is omitted, as in {@code [?a]}
     */
    record ElementInitializer(EvalNode node, boolean optional) {

        /** Evaluates the element. Returns null for an empty optional that must be omitted. */
        @Nullable Object evaluate(EvalNode.Frame frame) {
            Object value = node.evaluate(frame);
            if (!optional) {
                return value;
            }
            if (value instanceof OptionalValue content) {
                return content.content() == null ? null : content.get();
            }
            throw new CelException(
                    "cannot initialize optional element from non-optional value "
                            + TypeValue.nameOf(value));
        }
    }

    record CreateList(List<ElementInitializer> elements) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            frame.budget().charge(LIST_COST);
            var list = new ArrayList<Object>(elements.size());
            for (ElementInitializer element : elements) {
                Object value = element.evaluate(frame);
                if (value != null) {
                    list.add(value);
                }
            }
            return list;
        }
    }

    record CreateObject(String type, List<String> names, List<ElementInitializer> values)
            implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            frame.budget().charge(OBJECT_COST);
            var fields = new LinkedHashMap<String, Object>();
            for (int index = 0; index < names.size(); index++) {
                Object value = values.get(index).evaluate(frame);
                if (value != null) {
                    fields.put(names.get(index), value);
                }
            }
            return new ConstructedObject(type, fields);
        }
    }

    record CreateMap(List<EvalNode> keys, List<ElementInitializer> values) implements EvalNode {
        @Override
        public Object evaluate(Frame frame) {
            frame.budget().charge(MAP_COST);
            var map = new LiteralMap();
            for (int index = 0; index < keys.size(); index++) {
                Object key = keys.get(index).evaluate(frame);
                Object value = values.get(index).evaluate(frame);
                if (value != null) {
                    map.put(key, value);
                }
            }
            return map;
        }
    }

    /**
     * A loop over a list or map with an accumulator, to which macros such as {@code all} expand.
     *
     * @param second the frame slot of the second iteration variable, or -1 if there is only one
     */
    record Comprehension(
            EvalNode range,
            int first,
            int second,
            int accumulator,
            EvalNode start,
            EvalNode condition,
            EvalNode step,
            EvalNode result)
            implements EvalNode {

        @Override
        public Object evaluate(Frame frame) {
            Object elements = range.evaluate(frame);
            frame.slots()[accumulator] = start.evaluate(frame);
            switch (elements) {
                case List<?> list -> overList(list, frame);
                case MapValue map -> overMap(map, frame);
                default -> throw CelException.noSuchOverload();
            }
            return result.evaluate(frame);
        }

        private void overList(List<?> list, Frame frame) {
            for (int index = 0; index < list.size(); index++) {
                Object element = list.get(index);
                if (!iterate(second < 0 ? element : (Object) (long) index, element, frame)) {
                    return;
                }
            }
        }

        private void overMap(MapValue map, Frame frame) {
            for (Object key : map.keys()) {
                Object value = second < 0 ? key : map.get(key);
                if (value == null || !iterate(key, value, frame)) {
                    return;
                }
            }
        }

        /**
         * Runs one iteration and returns whether to continue. An error is stored in the
         * accumulator, because a later iteration may override it, as in {@code [0, 1].exists(x, 1/x
         * > 0)}.
         */
        private boolean iterate(Object one, Object two, Frame frame) {
            CostBudget budget = frame.budget();
            budget.chargeWork(1);
            frame.slots()[first] = one;
            if (second >= 0) {
                frame.slots()[second] = two;
            }
            if (!Boolean.TRUE.equals(condition.evaluate(frame))) {
                return false;
            }
            try {
                frame.slots()[accumulator] = step.evaluate(frame);
            } catch (CelException failure) {
                frame.slots()[accumulator] = failure;
            }
            return true;
        }
    }
}
