package dev.kaptan.api.engine.admission;

/**
 * What a write has taken beside its object: an address, a port, a share of a quota. One of the two
 * methods is called, once; none where the store gave no answer.
 */
@FunctionalInterface
public interface Reservation {

    /** The write has happened: what it took stays taken. */
    default void keep() {}

    /** The write has not happened. */
    void giveBack();
}
