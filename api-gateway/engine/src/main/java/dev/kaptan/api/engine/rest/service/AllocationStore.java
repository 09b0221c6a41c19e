package dev.kaptan.api.engine.rest.service;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Stores exclusive allocations of IPs or ports, with one store key per allocation. Two servers
 * therefore cannot allocate the same value, and no state has to be rebuilt at startup.
 */
interface AllocationStore {

    /**
     * A stored allocation.
     *
     * @param owner the Service's {@code namespace/name}; empty if something else holds the value
     */
    record Allocation(String value, String owner, String since, long revision) {}

    /** The outcome of an allocation attempt. */
    enum AllocationOutcome {
        ALLOCATED,
        /** The owner already held the value. */
        ALREADY_HELD,
        /** Another owner holds the value. */
        UNAVAILABLE
    }

    AllocationOutcome allocate(String value, String owner);

    /** Returns the latest allocation of a value, or null if it is free. */
    @Nullable Allocation find(String value);

    /** Releases an allocation, regardless of its owner, unless it changed since it was read. */
    void release(Allocation allocation);

    /** Returns all allocations that Services hold. */
    List<Allocation> all();

    /** Returns the outcome that {@link #allocate} would have, without allocating. */
    default AllocationOutcome peek(String value, String owner) {
        Allocation allocation = find(value);
        if (allocation == null) {
            return AllocationOutcome.ALLOCATED;
        }
        return allocation.owner().equals(owner)
                ? AllocationOutcome.ALREADY_HELD
                : AllocationOutcome.UNAVAILABLE;
    }

    /** Releases a value if the owner holds it. */
    default void release(String value, String owner) {
        Allocation allocation = find(value);
        if (allocation != null && allocation.owner().equals(owner)) {
            release(allocation);
        }
    }
}
