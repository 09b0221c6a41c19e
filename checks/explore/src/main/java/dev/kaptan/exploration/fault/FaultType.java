package dev.kaptan.exploration.fault;

import java.util.Locale;

/** The faults of an exploration, in the order in which they are tried: the most fruitful first. */
public enum FaultType {
    RESTART_AFTER("restart after"),
    STALE_CACHE("stale cache after"),

    /**
     * The operator restarts, and its lists with {@code resourceVersion=0} come from a replica of
     * the API server that lags by one action of the user.
     */
    OLDER_STATE("an older state after"),
    LOST_RESPONSE("lost response to"),

    /** The operator's watches break, so that it lists the outcome of a write without its stages. */
    MISSED_EVENTS("missed events after"),
    CONFLICT("conflict at"),
    RESTART_BEFORE("restart before"),

    /**
     * The user edits a resource after the operator has sent the write, and before it takes effect.
     */
    EDIT_DURING("the user's edit during"),

    /** Like {@link #EDIT_DURING}, with a deletion. */
    DELETE_DURING("the user's deletion during");

    final String description;

    FaultType(String description) {
        this.description = description;
    }

    Fault at(OperatorWrite write) {
        return new Fault(this, prefix() + write.id(), description + " " + write);
    }

    String prefix() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ":";
    }
}
