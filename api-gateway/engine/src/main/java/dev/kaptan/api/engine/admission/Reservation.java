package dev.kaptan.api.engine.admission;

/**
 * A resource that a write reserves in addition to its object, such as an IP, a port or quota.
 * Exactly one of the two methods is called, or neither if the store did not respond.
 */
@FunctionalInterface
public interface Reservation {

    /** Called after a successful write; the resource stays allocated. */
    default void commit() {}

    /** Called when the write did not happen. */
    void release();
}
