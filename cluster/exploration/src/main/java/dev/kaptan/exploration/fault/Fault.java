package dev.kaptan.exploration.fault;

/**
 * One fault at one write of an operator.
 *
 * @param id identifies it across runs, in characters that need no quoting in a shell
 */
public record Fault(WriteFault type, String id, String description) {

    /**
     * Returns the fault with an ID, whose write may not exist.
     *
     * @throws IllegalArgumentException if the ID names no type of fault
     */
    public static Fault parse(String id) {
        return new Fault(WriteFault.of(id), id, id);
    }

    /** Returns a fault of another type at the same write. */
    public Fault as(WriteFault other) {
        return new Fault(
                other,
                other.prefix() + id.substring(type.prefix().length()),
                other.description + description.substring(type.description.length()));
    }
}
