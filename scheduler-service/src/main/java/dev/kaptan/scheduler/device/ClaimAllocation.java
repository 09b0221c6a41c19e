package dev.kaptan.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

/**
 * A ResourceClaim to reserve for a Pod.
 *
 * @param claim the claim as it was when the scheduler selected the Node
 * @param allocation the devices to allocate, or null if the claim is already allocated
 * @param extended set if the claim backs the Pod's extended resources
 */
public record ClaimAllocation(
        ResourceClaim claim,
        @Nullable AllocationResult allocation,
        @Nullable ExtendedResourceClaim extended) {

    /** Returns whether the claim has yet to be created. */
    public boolean isPlanned() {
        return claim.getMetadata().getName() == null;
    }
}
