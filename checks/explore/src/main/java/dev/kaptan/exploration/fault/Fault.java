package dev.kaptan.exploration.fault;

/**
 * One fault at one write of an operator, or at its restart.
 *
 * @param id identifies it across runs, in characters that need no quoting in a shell
 */
public record Fault(FaultType type, String id, String description) {

    /** Starts the note of a fault in a timeline. */
    public static final String NOTE = "FAULT: ";

    public static final Fault OLDER_STATE =
            new Fault(
                    FaultType.OLDER_STATE,
                    "older-state",
                    FaultType.OLDER_STATE.description + " the restart");

    /** Returns a fault of another type at the same write. */
    public Fault as(FaultType other) {
        return new Fault(
                other,
                other.prefix() + id.substring(type.prefix().length()),
                other.description + description.substring(type.description.length()));
    }
}
