package dev.kaptan.client.meta;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The fields common to the status conditions of all kinds.
 *
 * @param status {@code True}, {@code False} or {@code Unknown}
 * @param lastTransitionTime when the status last changed, RFC 3339
 */
public record Condition(
        String type,
        String status,
        @Nullable String reason,
        @Nullable String message,
        @Nullable String lastTransitionTime) {
    public Condition {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(status, "status");
    }

    /** Returns the condition of the given type, or null. */
    public static @Nullable Condition find(List<Condition> conditions, String type) {
        for (var condition : conditions) {
            if (condition.type.equals(type)) {
                return condition;
            }
        }
        return null;
    }

    /**
     * Returns the list with the condition added or replaced. Keeps the transition time if the
     * status is unchanged.
     */
    public static List<Condition> set(List<Condition> conditions, Condition desired) {
        var result = new ArrayList<Condition>(conditions.size() + 1);
        var next = desired;
        int at = -1;
        for (var condition : conditions) {
            if (condition.type.equals(desired.type)) {
                at = result.size();
                next = condition.status.equals(desired.status) ? desired.since(condition) : desired;
            }
            result.add(condition);
        }
        if (at < 0) {
            result.add(next);
        } else {
            result.set(at, next);
        }
        return List.copyOf(result);
    }

    private Condition since(Condition earlier) {
        return new Condition(type, status, reason, message, earlier.lastTransitionTime);
    }
}
