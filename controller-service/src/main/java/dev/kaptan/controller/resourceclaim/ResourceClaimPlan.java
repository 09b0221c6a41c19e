package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.ResourceClaimPatcher;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;

import java.util.List;

/**
 * The actions for one sync of a ResourceClaim, in execution order.
 *
 * @param release whether to replace {@code status.reservedFor} with {@code users}
 * @param users the consumers that still need the claim
 * @param deallocate whether to also deallocate the claim's devices
 * @param removeFinalizer whether to remove the finalizer that protects an allocated claim
 * @param delete whether to delete a generated claim because its Pod has finished
 */
record ResourceClaimPlan(
        boolean release,
        List<ResourceClaimConsumerReference> users,
        boolean deallocate,
        boolean removeFinalizer,
        boolean delete) {

    ResourceClaimPlan {
        users = List.copyOf(users);
    }

    /**
     * Plans one sync. Devices are deallocated when the last consumer finishes, but not while the
     * claim awaits its first consumer.
     *
     * @param activeConsumers the consumers in {@code status.reservedFor} that are running or will
     *     run
     * @param ownerFinished whether the claim was generated for a Pod that will never run again
     */
    static ResourceClaimPlan of(
            ResourceClaim claim,
            List<ResourceClaimConsumerReference> activeConsumers,
            boolean ownerFinished) {
        boolean left = activeConsumers.size() < ClaimReservations.of(claim).size();
        boolean unused = activeConsumers.isEmpty();
        boolean terminating = OwnerReferences.isTerminating(claim);
        boolean ends =
                claim.getMetadata().getFinalizers().contains(ResourceClaimPatcher.FINALIZER)
                        && unused
                        && (left || terminating);
        boolean deallocate = ends && isAllocated(claim);
        return new ResourceClaimPlan(
                left || deallocate,
                activeConsumers,
                deallocate,
                ends,
                unused && ownerFinished && !terminating);
    }

    static boolean isAllocated(ResourceClaim claim) {
        return claim.getStatus() != null && claim.getStatus().getAllocation() != null;
    }
}
