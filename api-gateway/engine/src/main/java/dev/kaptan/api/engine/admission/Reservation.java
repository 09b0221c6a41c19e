package dev.kaptan.api.engine.admission;

/**
 * A resource that a write reserves in addition to its object, such as an IP, a port or quota.
 * Either {@link #commit} or {@link #release} is called, unless the outcome of the write is unknown
 * because the store did not respond.
 */
@FunctionalInterface
public interface Reservation {

    /** Called after a successful write; the resource stays allocated. */
    default void commit() {}

    /** Called when the write did not happen. */
    void release();
}
