package dev.kaptan.helpers.selector;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

/**
 * A Pod's toleration. An empty key matches all keys and an empty effect matches all effects, as in
 * {@code core/v1 Toleration}.
 */
public record Toleration(String key, Operator operator, String value, String effect) {

    /** How a toleration is compared with a taint's value. */
    public enum Operator {
        EQUAL,
        EXISTS
    }

    /** Creates a toleration from API fields, any of which may be absent. */
    public static Toleration of(
            @Nullable String key,
            @Nullable String operator,
            @Nullable String value,
            @Nullable String effect) {
        return new Toleration(
                requireNonNullElse(key, ""),
                "Exists".equals(operator) ? Operator.EXISTS : Operator.EQUAL,
                requireNonNullElse(value, ""),
                requireNonNullElse(effect, ""));
    }

    public boolean tolerates(Taint taint) {
        if (!effect.isEmpty() && !effect.equals(taint.effect())) {
            return false;
        }
        if (!key.isEmpty() && !key.equals(taint.key())) {
            return false;
        }
        return switch (operator) {
            case EXISTS -> true;
            case EQUAL -> value.equals(taint.value());
        };
    }
}
