package dev.kaptan.cel.program;

import dev.kaptan.cel.schema.FieldNameEscaping;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.Function;

/**
 * The steps from a variable to a value, such as {@code self}, {@code ports}, {@code @items}.
 *
 * <p>Paths share their storage as the slices of cel-go do: extending a path twice can overwrite the
 * last step of the first extension. That changes the estimates of nested comprehensions, and so
 * which CRDs upstream accepts.
 */
final class ValuePath {

    /** The path of a computed value. */
    static final ValuePath NONE = new ValuePath(new String[0], 0);

    private final String[] steps;
    private final int length;

    private ValuePath(String[] steps, int length) {
        this.steps = steps;
        this.length = length;
    }

    boolean isEmpty() {
        return length == 0;
    }

    ValuePath child(String step) {
        String[] storage =
                length < steps.length ? steps : Arrays.copyOf(steps, Math.max(1, 2 * length));
        storage[length] = step;
        return new ValuePath(storage, length + 1);
    }

    /** Returns an equal path with its own storage. */
    ValuePath copy() {
        return new ValuePath(Arrays.copyOf(steps, length), length);
    }

    /**
     * Returns the declared size range of the value, or null if it is unknown.
     *
     * @param roots returns the type that a path's first step stands for
     */
    @Nullable CostRange size(Function<String, @Nullable DeclaredType> roots) {
        DeclaredType type = isEmpty() ? null : roots.apply(steps[0]);
        for (int index = 1; index < length && type != null; index++) {
            type =
                    switch (steps[index]) {
                        case "@items", "@values" -> type.element();
                        case "@keys" ->
                                type.kind() == DeclaredType.Kind.MAP ? DeclaredType.KEY : null;
                        // Only the escaped spelling of a keyword has a size.
                        case String field ->
                                FieldNameEscaping.isReserved(field)
                                        ? null
                                        : type.fields().get(field);
                    };
        }
        return type == null ? null : new CostRange(0, type.maxSize());
    }
}
