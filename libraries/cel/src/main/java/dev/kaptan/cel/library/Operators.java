package dev.kaptan.cel.library;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.ConcatenatedList;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.OptionalValue;
import dev.kaptan.cel.value.SetOrMapList;
import dev.kaptan.cel.value.UInt;
import dev.kaptan.cel.value.ValueFormatter;

import java.util.List;
import java.util.function.IntPredicate;

/** The CEL operators for comparison, membership and indexing. */
final class Operators {

    private Operators() {}

    static void addTo(FunctionLibrary library) {
        ArithmeticOperators.addTo(library);
        library.add("_==_", (in, budget) -> CelValues.equal(in[0], in[1], budget));
        library.add("_!=_", (in, budget) -> !CelValues.equal(in[0], in[1], budget));
        library.add("_<_", comparison(order -> order < 0));
        library.add("_<=_", comparison(order -> order <= 0));
        library.add("_>_", comparison(order -> order > 0));
        library.add("_>=_", comparison(order -> order >= 0));
        library.add("!_", (in, budget) -> !((Boolean) in[0]));
        library.add("@in", Operators::contains);
        library.add("_[_]", (in, budget) -> element(in[0], in[1]));
        library.add("size", (in, budget) -> size(in[0]));
    }

    private static LibraryFunction comparison(IntPredicate holds) {
        return (in, budget) ->
                !(CelValues.unordered(in[0], in[1]) && numbers(in))
                        && holds.test(CelValues.compare(in[0], in[1], budget));
    }

    private static boolean numbers(Object[] in) {
        return CelValues.isNumber(in[0]) && CelValues.isNumber(in[1]);
    }

    private static Object contains(Object[] in, CostBudget budget) {
        if (in[1] instanceof MapValue map) {
            return map.contains(in[0]);
        }
        for (Object element : (List<?>) in[1]) {
            if (CelValues.equal(in[0], element, budget)) {
                return true;
            }
        }
        return false;
    }

    static Object element(Object container, Object key) {
        return switch (container) {
            case OptionalValue optional ->
                    optional.content() == null
                            ? optional
                            : OptionalFunctions.element(optional.content(), key);
            case MapValue map -> {
                Object value = map.get(key);
                if (value == null) {
                    throw CelException.noSuchKey(key);
                }
                yield value;
            }
            default -> {
                List<?> list = (List<?>) container;
                long index = index(key);
                if (index < 0 || index >= list.size()) {
                    throw new CelException("index out of bounds: " + index);
                }
                yield list.get((int) index);
            }
        };
    }

    /** Converts an integral number of any type to an index. */
    static long index(Object key) {
        return switch (key) {
            case Long number -> number;
            case UInt number when number.bits() >= 0 -> number.bits();
            case Double number when number == Math.rint(number) && !number.isInfinite() ->
                    number.longValue();
            default ->
                    throw new CelException(
                            "unsupported index value " + ValueFormatter.of(key) + " in list");
        };
    }

    private static Object size(Object value) {
        if (value instanceof String
                || value instanceof BytesValue
                || value instanceof List<?>
                || value instanceof MapValue) {
            return CelValues.size(value);
        }
        throw CelException.noSuchOverload();
    }

    /**
     * Concatenates two lists, or merges them if the first has the list type {@code set} or {@code
     * map}.
     */
    static List<Object> join(List<?> one, List<?> other, CostBudget budget) {
        return one instanceof SetOrMapList merging
                ? merging.merge(other, budget)
                : ConcatenatedList.join(one, other, budget);
    }
}
