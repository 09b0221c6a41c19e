package dev.kaptan.scheduler.model;

/**
 * A Pod's toleration. An empty key matches all keys and an empty effect matches all effects, as in
 * {@code core/v1 Toleration}.
 */
public record Toleration(String key, Operator operator, String value, String effect) {

    /** How the value is compared. */
    public enum Operator {
        EQUAL,
        EXISTS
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
