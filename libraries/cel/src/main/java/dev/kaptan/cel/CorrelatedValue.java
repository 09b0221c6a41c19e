package dev.kaptan.cel;

import dev.kaptan.cel.schema.SchemaType;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

/**
 * A value and what stood in its place before. A broken rule about a value that did not change is
 * let pass (ratcheting, <a
 * href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/4008-crd-ratcheting">KEP-4008</a>).
 */
final class CorrelatedValue {

    private final JsonNode value;
    private final @Nullable JsonNode old;
    private final @Nullable SchemaType type;
    private final @Nullable CorrelatedValue parent;
    private @Nullable Boolean same;

    /**
     * @param old null where nothing stood there or where values cannot be matched
     * @param parent what the value is in; null at the root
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

    /** Whether the value is what it was, or is within one that is. */
    boolean unchanged() {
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

    /** Sets and maps of objects are the same in another order. */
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
