package dev.kaptan.cel.program;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.MapValue;

import java.util.List;
import java.util.Objects;

/**
 * Computes the runtime cost of a call from its arguments, as upstream does. Unlike upstream, it
 * charges {@code join} by input size, because the result is not known yet.
 */
@FunctionalInterface
interface RuntimeCallCost {

    double CHARACTER = 0.1;
    double REGEX_CHARACTER = 0.25;
    long AUTHORIZATION = 350_000;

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
            case "startsWith", "endsWith" -> in -> text(CelValues.size(in[1]));
            case "bytes", "string", "format", "strings.quote" ->
                    in -> isText(in[0]) ? text(CelValues.size(in[0])) : 1;
            case "url", "lowerAscii", "upperAscii", "substring", "trim" -> in -> text(size(in));
            case "quantity", "isQuantity", "cidr", "isIP", "isCIDR", "ip", "semver", "isSemver" ->
                    in -> text(size(in));
            case "replace", "split", "ip.isCanonical" -> in -> text(2 * size(in));
            case "join", "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" ->
                    in -> traversal(in[0]);
            case "sets.contains", "sets.intersects" ->
                    in -> 1 + CelValues.size(in[0]) * CelValues.size(in[1]);
            case "sets.equivalent" -> in -> 1 + 2 * CelValues.size(in[0]) * CelValues.size(in[1]);
            case "distinct", "sort", "@sortBy", "reverse", "flatten", "slice" ->
                    in -> 1 + CelValues.size(in[0]);
            case "containsIP", "containsCIDR" -> in -> 4;
            case "check" -> in -> AUTHORIZATION;
            default -> in -> 1;
        };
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
