package dev.kaptan.exploration.fault;

import java.util.Locale;
import java.util.stream.Stream;

/** The faults that an exploration injects at a write. */
public enum WriteFault {
    RESTART_BEFORE("restart before"),
    RESTART_AFTER("restart after"),
    LOST_RESPONSE("lost response to"),
    CONFLICT("conflict at"),
    STALE_CACHE("stale cache after"),
    /**
     * The user edits a resource after the operator has sent the write, and before it takes effect.
     */
    EDIT_DURING("the user's edit during"),
    /** Like {@link #EDIT_DURING}, with a deletion. */
    DELETE_DURING("the user's deletion during");

    final String description;

    WriteFault(String description) {
        this.description = description;
    }

    Fault at(OperatorWrite write) {
        return new Fault(this, prefix() + write.id(), description + " " + write);
    }

    String prefix() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ":";
    }

    /**
     * Returns the fault that an ID starts with.
     *
     * @throws IllegalArgumentException if there is none
     */
    static WriteFault of(String id) {
        return Stream.of(values())
                .filter(each -> id.startsWith(each.prefix()))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'%s' is not the ID of a fault; IDs start with one of %s"
                                        .formatted(
                                                id,
                                                Stream.of(values())
                                                        .map(WriteFault::prefix)
                                                        .toList())));
    }
}
