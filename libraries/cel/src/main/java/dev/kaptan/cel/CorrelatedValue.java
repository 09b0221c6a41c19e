package dev.kaptan.cel;

import dev.kaptan.cel.schema.SchemaType;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

/**
 * A value paired with its old value. A rule violation on an unchanged value is tolerated
 * (validation ratcheting, <a
 * href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/4008-crd-ratcheting">KEP-4008</a>).
 */
final class CorrelatedValue {

    private final JsonNode value;
    private final @Nullable JsonNode old;
    private final @Nullable SchemaType type;
    private final @Nullable CorrelatedValue parent;
    private @Nullable Boolean same;

    /**
     * Pairs a value with its counterpart in the old object.
     *
     * @param old null if the old object has no identifiable counterpart
     * @param parent the enclosing value, or null at the root
     */
    CorrelatedValue(
            JsonNode value,
            @Nullable JsonNode old,
            @Nullable SchemaType type,
            @Nullable CorrelatedValue parent) {
        this.value = value;
        this.old = old;
        this.type = type;
        this.parent = parent;
    }

    @Nullable JsonNode old() {
        return old;
    }

    /**
     * Returns whether the value is unchanged. If it has no old value, checks the nearest ancestor
     * that has one.
     */
    boolean isUnchanged() {
        CorrelatedValue nearest = this;
        while (nearest.old == null && nearest.parent != null) {
            nearest = nearest.parent;
        }
        return nearest.isSame();
    }

    private boolean isSame() {
        if (same == null) {
            same = old != null && (value.equals(old) || sameByType(old));
        }
        return same;
    }

    /** Compares with the old value using CEL equality, in which set and map lists ignore order. */
    private boolean sameByType(JsonNode before) {
        if (type == null) {
            return false;
        }
        try {
            var budget = new CostBudget(Long.MAX_VALUE);
            return CelValues.equal(type.valueOf(value), type.valueOf(before), budget);
        } catch (CelException | CostExceededException failed) {
            return false;
        }
    }
}
