package dev.kaptan.cel.library;

import dev.kaptan.cel.value.Budget;
import dev.kaptan.cel.value.Bytes;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.GrowingList;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.MergingList;
import dev.kaptan.cel.value.OptionalValue;
import dev.kaptan.cel.value.Text;
import dev.kaptan.cel.value.UInt;
import dev.kaptan.cel.value.Values;

import java.util.List;
import java.util.function.IntPredicate;

/** Comparison, membership and access. */
final class Operators {

    private Operators() {}

    static void addTo(Library library) {
        Arithmetic.addTo(library);
        library.add("_==_", (in, budget) -> Values.equal(in[0], in[1], budget));
        library.add("_!=_", (in, budget) -> !Values.equal(in[0], in[1], budget));
        library.add("_<_", comparison(order -> order < 0));
        library.add("_<=_", comparison(order -> order <= 0));
        library.add("_>_", comparison(order -> order > 0));
        library.add("_>=_", comparison(order -> order >= 0));
        library.add("!_", (in, budget) -> !((Boolean) in[0]));
        library.add("@in", Operators::contains);
        library.add("_[_]", (in, budget) -> element(in[0], in[1]));
        library.add("size", (in, budget) -> size(in[0]));
    }

    private static Function comparison(IntPredicate holds) {
        return (in, budget) ->
                !(Values.unordered(in[0], in[1]) && numbers(in))
                        && holds.test(Values.compare(in[0], in[1], budget));
    }

    private static boolean numbers(Object[] in) {
        return Values.isNumber(in[0]) && Values.isNumber(in[1]);
    }

    private static Object contains(Object[] in, Budget budget) {
        if (in[1] instanceof MapValue map) {
            return map.contains(in[0]);
        }
        for (Object element : (List<?>) in[1]) {
            if (Values.equal(in[0], element, budget)) {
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
                            : Optionals.element(optional.content(), key);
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

    /** A whole number of any type as an index. */
    static long index(Object key) {
        return switch (key) {
            case Long number -> number;
            case UInt number when number.bits() >= 0 -> number.bits();
            case Double number when number == Math.rint(number) && !number.isInfinite() ->
                    number.longValue();
            default ->
                    throw new CelException("unsupported index value " + Text.of(key) + " in list");
        };
    }

    private static Object size(Object value) {
        if (value instanceof String
                || value instanceof Bytes
                || value instanceof List<?>
                || value instanceof MapValue) {
            return Values.size(value);
        }
        throw CelException.noSuchOverload();
    }

    /** Two lists as one; sets and maps merge. */
    static List<Object> join(List<?> one, List<?> other, Budget budget) {
        return one instanceof MergingList merging
                ? merging.merge(other, budget)
                : GrowingList.join(one, other, budget);
    }
}
