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

/** Lists, maps and comprehensions. */
final class ConstructionNodes {

    static final int LIST_COST = 10;
    static final int MAP_COST = 30;
    static final int OBJECT_COST = 40;

    private ConstructionNodes() {}

    /**
     * An element of a list or the value of an entry.
     *
     * @param optional whether it is left out where it has no content: {@code [?a]}
     */
    record ElementInitializer(EvalNode node, boolean optional) {

        /** Null where it is left out. */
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

    record CreateObject(String type, List<String> names, List<ElementInitializer> values) implements EvalNode {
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
     * Goes through a list or map and accumulates.
     *
     * @param second the slot of the element or value, where the first variable is the index or key;
     *     -1 where there is one variable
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
                if (!go(second < 0 ? element : (Object) (long) index, element, frame)) {
                    return;
                }
            }
        }

        private void overMap(MapValue map, Frame frame) {
            for (Object key : map.keys()) {
                Object value = second < 0 ? key : map.get(key);
                if (value == null || !go(key, value, frame)) {
                    return;
                }
            }
        }

        /**
         * One step. A step that fails accumulates its failure, which a later one may overrule, as
         * in {@code [0, 1].exists(x, 1/x > 0)}.
         */
        private boolean go(Object one, Object two, Frame frame) {
            CostBudget budget = frame.budget();
            budget.work(1);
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
