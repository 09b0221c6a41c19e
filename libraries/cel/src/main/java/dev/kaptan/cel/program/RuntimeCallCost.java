package dev.kaptan.cel.program;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.MapValue;

import java.util.List;
import java.util.Objects;

/**
 * Computes the runtime cost of a call from its arguments, as upstream does. Where upstream measures
 * the result, it predicts the size of the result.
 */
@FunctionalInterface
interface RuntimeCallCost {

    double CHARACTER = 0.1;
    double REGEX_CHARACTER = 0.25;
    long AUTHORIZATION = 350_000;

    /** The base cost of a call that creates a list. */
    long LIST_CALL = 1 + ConstructionEvalNodes.LIST_COST;

    long of(Object[] arguments);

    static RuntimeCallCost of(String function) {
        return switch (function) {
            case "_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_" ->
                    in -> text(Math.min(CelValues.size(in[0]), CelValues.size(in[1])));
            case "_+_" ->
                    in -> isText(in[0]) ? text(CelValues.size(in[0]) + CelValues.size(in[1])) : 1;
            case "@in" -> in -> in[1] instanceof List<?> list ? list.size() : 1;
            case "matches", "find", "findAll" ->
                    in -> text(1 + CelValues.size(in[0])) * regex(CelValues.size(in[1]));
            case "contains" -> in -> text(CelValues.size(in[0])) * text(CelValues.size(in[1]));

            case "bytes" -> in -> in[0] instanceof String ? text(size(in)) : 1;
            case "string" -> in -> in[0] instanceof BytesValue ? text(size(in)) : 1;
            case "startsWith", "endsWith", "format", "strings.quote", "jsonpatch.escapeKey" ->
                    in -> text(size(in));
            case "url", "lowerAscii", "upperAscii", "substring", "trim" -> in -> text(size(in));
            case "quantity", "isQuantity", "cidr", "isIP", "isCIDR", "ip", "semver", "isSemver" ->
                    in -> text(size(in));
            case "replace", "split", "ip.isCanonical" -> in -> text(2 * size(in));
            case "join" -> in -> text(2 * joinedSize(in));
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" ->
                    in -> traversal(in[0]);
            case "sets.contains", "sets.intersects" ->
                    in -> 1 + CelValues.size(in[0]) * CelValues.size(in[1]);
            case "sets.equivalent" -> in -> 1 + 2 * CelValues.size(in[0]) * CelValues.size(in[1]);
            case "distinct", "sort", "@sortBy" -> in -> comparisons(in[in.length - 1]);
            case "reverse" -> in -> LIST_CALL + size(in);
            case "flatten" -> in -> LIST_CALL + size(in) * (in.length > 1 ? count(in[1]) : 1);
            case "slice" -> in -> LIST_CALL + Math.clamp(count(in[2]) - count(in[1]), 0, size(in));
            case "lists.range" -> in -> LIST_CALL + count(in[0]);
            case "fieldSelector", "labelSelector" ->
                    in -> selector(CostRange.of(CelValues.size(in[1]))).max();
            case "containsIP", "containsCIDR" -> in -> 4;
            case "check" -> in -> AUTHORIZATION;
            default -> in -> 1;
        };
    }

    /**
     * Returns the cost of parsing a selector, in which every other character may be a requirement.
     */
    static CostRange selector(CostRange length) {
        double requirement = ConstructionEvalNodes.LIST_COST + ConstructionEvalNodes.OBJECT_COST;
        return CostRange.of(ConstructionEvalNodes.LIST_COST)
                .plus(length.times(CHARACTER))
                .plus(length.times(0.5).times(requirement));
    }

    private static long count(Object argument) {
        return argument instanceof Long number ? Math.clamp(number, 0, Integer.MAX_VALUE) : 0;
    }

    /** Returns the cost of comparing every element of a list with every other. */
    private static long comparisons(Object value) {
        long size = CelValues.size(value);
        boolean text = value instanceof List<?> list && size > 0 && isText(list.getFirst());
        return LIST_CALL + (long) (size * size * (text ? 2 + CHARACTER : 2));
    }

    private static long joinedSize(Object[] in) {
        long separators = in.length > 1 ? Math.max(0, size(in) - 1) * CelValues.size(in[1]) : 0;
        return in[0] instanceof List<?> list
                ? separators + list.stream().mapToLong(CelValues::size).sum()
                : 0;
    }

    private static long size(Object[] in) {
        return in.length == 0 ? 1 : CelValues.size(in[0]);
    }

    private static boolean isText(Object value) {
        return value instanceof String || value instanceof BytesValue;
    }

    private static long text(long characters) {
        return (long) Math.ceil(characters * CHARACTER);
    }

    private static long regex(long characters) {
        return (long) Math.ceil(characters * REGEX_CHARACTER);
    }

    /** Returns the cost of traversing a value recursively. */
    private static long traversal(Object value) {
        return switch (value) {
            case String text -> (long) (CelValues.size(text) * CHARACTER);
            case BytesValue bytes -> (long) (CelValues.size(bytes) * CHARACTER);
            case List<?> list -> list.stream().mapToLong(RuntimeCallCost::traversal).sum();
            case MapValue map -> {
                long cost = 0;
                for (Object key : map.keys()) {
                    cost += traversal(key) + traversal(Objects.requireNonNull(map.get(key)));
                }
                yield cost;
            }
            default -> 1;
        };
    }
}
