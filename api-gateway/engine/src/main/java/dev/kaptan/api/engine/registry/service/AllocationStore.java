package dev.kaptan.api.engine.registry.service;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Things that one owner at a time may hold, one key of the store each: two servers cannot give the
 * same address away, and nothing needs to be counted at start.
 */
interface AllocationStore {

    /**
     * A claim in the store.
     *
     * @param owner {@code namespace/name} of the Service; empty where something else holds it
     */
    record Allocation(String thing, String owner, String since, long revision) {}

    /** What became of an attempt to take something. */
    enum AllocationOutcome {
        TAKEN,
        /** The owner had it already. */
        HELD,
        /** Someone else has it. */
        REFUSED
    }

    AllocationOutcome take(String thing, String owner);

    /** The newest claim of a thing; null if it is free. */
    @Nullable Allocation find(String thing);

    /** Releases a claim as it was read, regardless of its owner. */
    void release(Allocation claim);

    /** All that Services hold. */
    List<Allocation> all();

    /** What {@link #take} would answer; takes nothing. */
    default AllocationOutcome peek(String thing, String owner) {
        Allocation claim = find(thing);
        if (claim == null) {
            return AllocationOutcome.TAKEN;
        }
        return claim.owner().equals(owner) ? AllocationOutcome.HELD : AllocationOutcome.REFUSED;
    }

    /** Gives a thing back, if the owner holds it. */
    default void release(String thing, String owner) {
        Allocation claim = find(thing);
        if (claim != null && claim.owner().equals(owner)) {
            release(claim);
        }
    }
}
