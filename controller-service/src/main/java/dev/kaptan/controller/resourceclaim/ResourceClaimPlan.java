package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.ResourceClaimPatcher;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;

import java.util.List;

/**
 * What a ResourceClaim needs now, in the order of the fields. Pure.
 *
 * @param release whether its users are to be replaced by {@code users}
 * @param users those that still need it
 * @param deallocate whether it gives its devices back, too
 * @param unprotect whether the finalizer goes that kept it while it had devices
 * @param delete whether it was made for a Pod that has ended
 */
record ResourceClaimPlan(
        boolean release,
        List<ResourceClaimConsumerReference> users,
        boolean deallocate,
        boolean unprotect,
        boolean delete) {

    ResourceClaimPlan {
        users = List.copyOf(users);
    }

    /**
     * Devices are given back when the last user ends, not when there is none yet: an allocation may
     * come before its first user.
     *
     * @param needing the users of {@code status.reservedFor} that still run, or will
     * @param ownerEnded whether the claim was made for a Pod that will not run any more
     */
    static ResourceClaimPlan of(
            ResourceClaim claim, List<ResourceClaimConsumerReference> needing, boolean ownerEnded) {
        boolean left = needing.size() < ClaimReservations.of(claim).size();
        boolean unused = needing.isEmpty();
        boolean terminating = OwnerReferences.terminating(claim);
        boolean ends =
                claim.getMetadata().getFinalizers().contains(ResourceClaimPatcher.FINALIZER)
                        && unused
                        && (left || terminating);
        boolean deallocate = ends && isAllocated(claim);
        return new ResourceClaimPlan(
                left || deallocate,
                needing,
                deallocate,
                ends,
                unused && ownerEnded && !terminating);
    }

    static boolean isAllocated(ResourceClaim claim) {
        return claim.getStatus() != null && claim.getStatus().getAllocation() != null;
    }
}
