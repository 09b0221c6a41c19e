package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.ObjectValue;
import dev.kaptan.cel.value.OptionalValue;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * The CEL functions for optional values and optional access. The evaluator implements {@code or}
 * and {@code orValue} itself, because they short-circuit.
 */
public final class OptionalFunctions {

    private OptionalFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add("optional.of", (in, budget) -> OptionalValue.of(in[0]), "(T) optional(T)");
        library.add("optional.none", (in, budget) -> OptionalValue.NONE, "() optional(T)");
        library.add(
                "optional.ofNonZeroValue",
                (in, budget) ->
                        CelValues.isZero(in[0]) ? OptionalValue.NONE : OptionalValue.of(in[0]),
                "(T) optional(T)");
        library.add(
                "hasValue",
                (in, budget) -> ((OptionalValue) in[0]).content() != null,
                "optional(T).() bool");
        library.addForReceiver(
                OptionalValue.class,
                "value",
                (in, budget) -> ((OptionalValue) in[0]).get(),
                "optional(T).() T");
        library.declare("or", "optional(T).(optional(T)) optional(T)");
        library.declare("orValue", "optional(T).(T) T");
        library.add(
                "_[?_]",
                (in, budget) -> element(in[0], in[1]),
                "(list(T), int) optional(T)",
                "(map(K, T), K) optional(T)",
                "(optional(list(T)), int) optional(T)",
                "(optional(map(K, T)), K) optional(T)");
        library.declare("_[_]", "(optional(list(T)), int) optional(T)");
        library.declare("_[_]", "(optional(map(K, T)), K) optional(T)");
        library.add("optional.unwrap", OptionalFunctions::unwrap, "(list(optional(T))) list(T)");
        library.add("unwrapOpt", OptionalFunctions::unwrap, "list(optional(T)).() list(T)");
        library.add("_?._", (in, budget) -> field(in[0], (String) in[1]));
    }

    private static Object unwrap(Object[] in, CostBudget budget) {
        budget.chargeWork(CelValues.size(in[0]));
        return ((List<?>) in[0])
                .stream()
                        .map(each -> ((OptionalValue) each).content())
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** Returns a list or map element as an optional, which is empty if it does not exist. */
    static Object element(Object container, Object key) {
        return switch (container) {
            case OptionalValue optional ->
                    optional.content() == null ? optional : element(optional.content(), key);
            case MapValue map -> ofNullable(map.get(key));
            default -> {
                List<?> list = (List<?>) container;
                long index = Operators.index(key);
                yield index < 0 || index >= list.size()
                        ? OptionalValue.NONE
                        : OptionalValue.of(list.get((int) index));
            }
        };
    }

    /** Returns an object or map field as an optional, which is empty if it is unset. */
    public static Object field(Object container, String name) {
        return switch (container) {
            case OptionalValue optional ->
                    optional.content() == null ? optional : field(optional.content(), name);
            case ObjectValue object -> ofNullable(object.field(name));
            case MapValue map -> ofNullable(map.get(name));
            default -> throw CelException.noSuchOverload();
        };
    }

    private static OptionalValue ofNullable(@Nullable Object value) {
        return value == null ? OptionalValue.NONE : OptionalValue.of(value);
    }
}
