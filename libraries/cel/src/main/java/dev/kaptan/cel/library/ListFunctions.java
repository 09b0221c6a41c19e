package dev.kaptan.cel.library;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.OptionalValue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The CEL list functions of Kubernetes and of cel-go's extension. */
final class ListFunctions {

    private static final String[] ORDERED = {
        "int", "uint", "double", "bool", "string", "bytes", "duration", "timestamp"
    };
    private static final long MAX_RANGE_SIZE = 1_000_000;

    private ListFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add(
                "sum",
                ListFunctions::sum,
                "list(int).() int",
                "list(uint).() uint",
                "list(double).() double",
                "list(duration).() duration");
        library.add("min", (in, budget) -> extreme("min", in, budget, -1), ofOrdered("%s"));
        library.add("max", (in, budget) -> extreme("max", in, budget, 1), ofOrdered("%s"));
        library.add("isSorted", ListFunctions::isSorted, ofOrdered("bool"));
        library.addForReceiver(List.class, "indexOf", ListFunctions::indexOf, "list(T).(T) int");
        library.addForReceiver(
                List.class, "lastIndexOf", ListFunctions::lastIndexOf, "list(T).(T) int");
        library.add("distinct", ListFunctions::distinct, "list(T).() list(T)");
        library.add(
                "flatten",
                ListFunctions::flatten,
                "list(list(T)).() list(T)",
                "list(dyn).(int) list(dyn)");
        library.add("lists.range", ListFunctions::range, "(int) list(int)");
        library.add("reverse", (in, budget) -> list(in[0]).reversed(), "list(T).() list(T)");
        library.add("slice", ListFunctions::slice, "list(T).(int, int) list(T)");
        library.add("sort", ListFunctions::sort, ofOrdered("list(%s)"));
        library.add("@sortBy", ListFunctions::sortBy, "list(T).(list(U)) list(T)");
        library.add("first", (in, budget) -> at(list(in[0]), 0), "list(T).() optional(T)");
        library.add(
                "last",
                (in, budget) -> at(list(in[0]), list(in[0]).size() - 1),
                "list(T).() optional(T)");
    }

    private static String[] ofOrdered(String result) {
        return Stream.of(ORDERED)
                .map(type -> "list(" + type + ").() " + result.formatted(type))
                .toArray(String[]::new);
    }

    @SuppressWarnings("unchecked")
    private static List<Object> list(Object value) {
        return (List<Object>) value;
    }

    private static Object sum(Object[] in, CostBudget budget) {
        List<Object> list = list(in[0]);
        if (list.isEmpty()) {
            return 0L;
        }
        Object sum = list.getFirst();
        for (Object element : list.subList(1, list.size())) {
            sum = ArithmeticOperators.add(sum, element, budget);
        }
        return sum;
    }

    private static Object extreme(String name, Object[] in, CostBudget budget, int sign) {
        List<Object> list = list(in[0]);
        if (list.isEmpty()) {
            throw new CelException(name + " called on empty list");
        }
        Object best = list.getFirst();
        for (Object element : list) {
            if (CelValues.compare(element, best, budget) * sign > 0) {
                best = element;
            }
        }
        return best;
    }

    private static Object isSorted(Object[] in, CostBudget budget) {
        List<Object> list = list(in[0]);
        return IntStream.range(1, list.size())
                .allMatch(index ->
                        CelValues.compare(list.get(index - 1), list.get(index), budget) <= 0);
    }

    private static Object indexOf(Object[] in, CostBudget budget) {
        List<Object> list = list(in[0]);
        return IntStream.range(0, list.size())
                .filter(index -> CelValues.equal(list.get(index), in[1], budget))
                .asLongStream()
                .findFirst()
                .orElse(-1);
    }

    private static Object lastIndexOf(Object[] in, CostBudget budget) {
        List<Object> list = list(in[0]);
        return IntStream.range(0, list.size())
                .map(index -> list.size() - 1 - index)
                .filter(index -> CelValues.equal(list.get(index), in[1], budget))
                .asLongStream()
                .findFirst()
                .orElse(-1);
    }

    private static Object distinct(Object[] in, CostBudget budget) {
        var simple = new HashSet<Object>();
        var others = new ArrayList<Object>();
        var result = new ArrayList<Object>();
        for (Object element : list(in[0])) {
            boolean isNew =
                    element instanceof String || element instanceof BytesValue
                            ? simple.add(element)
                            : others.stream().noneMatch(o -> CelValues.equal(o, element, budget))
                                    && others.add(element);
            if (isNew) {
                result.add(element);
            }
        }
        return result;
    }

    private static Object flatten(Object[] in, CostBudget budget) {
        long depth = in.length > 1 ? (Long) in[1] : 1;
        if (depth < 0) {
            throw new CelException("level must be non-negative");
        }
        var flat = new ArrayList<Object>();
        flatten(list(in[0]), depth, flat, budget);
        return flat;
    }

    private static void flatten(List<?> list, long depth, List<Object> flat, CostBudget budget) {
        for (Object element : list) {
            budget.chargeWork(1);
            if (depth > 0 && element instanceof List<?> inner) {
                flatten(inner, depth - 1, flat, budget);
            } else {
                flat.add(element);
            }
        }
    }

    private static Object range(Object[] in, CostBudget budget) {
        long end = (Long) in[0];
        if (end > MAX_RANGE_SIZE) {
            throw new CelException("lists.range size exceeds " + MAX_RANGE_SIZE);
        }
        budget.chargeWork(Math.max(end, 0));
        return LongStream.range(0, end).<Object>mapToObj(number -> number).toList();
    }

    private static Object slice(Object[] in, CostBudget budget) {
        List<Object> list = list(in[0]);
        long start = (Long) in[1];
        long end = (Long) in[2];
        String what = "cannot slice(%d, %d), ".formatted(start, end);
        if (start < 0 || end < 0) {
            throw new CelException(what + "negative indexes not supported");
        }
        if (start > end) {
            throw new CelException(what + "start index must be less than or equal to end index");
        }
        if (end > list.size()) {
            throw new CelException(what + "list is length " + list.size());
        }
        return list.subList((int) start, (int) end);
    }

    private static Object sort(Object[] in, CostBudget budget) {
        return sortBy(new Object[] {in[0], in[0]}, budget);
    }

    /** Sorts the first list by the elements of the second. */
    private static Object sortBy(Object[] in, CostBudget budget) {
        List<Object> list = list(in[0]);
        List<Object> keys = list(in[1]);
        return IntStream.range(0, list.size())
                .boxed()
                .sorted((one, other) -> CelValues.compare(keys.get(one), keys.get(other), budget))
                .map(list::get)
                .toList();
    }

    private static Object at(List<Object> list, int index) {
        return list.isEmpty() ? OptionalValue.NONE : OptionalValue.of(list.get(index));
    }
}
