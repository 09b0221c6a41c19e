package dev.kaptan.client.device;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;

import java.util.List;

/** Reads the consumers of a ResourceClaim from {@code status.reservedFor}. */
public final class ClaimReservations {

    /** Upstream's ResourceClaimReservedForMaxSize. */
    private static final int MAX_CONSUMERS = 256;

    private ClaimReservations() {}

    /** Returns all consumers of the claim. */
    public static List<ResourceClaimConsumerReference> of(ResourceClaim claim) {
        return claim.getStatus() == null ? List.of() : claim.getStatus().getReservedFor();
    }

    /** Returns whether the claim is already reserved for the object with this UID. */
    public static boolean contains(ResourceClaim claim, String uid) {
        return of(claim).stream().anyMatch(user -> uid.equals(user.getUid()));
    }

    /**
     * Returns whether the object with this UID can be added: it is not a consumer yet, and {@code
     * reservedFor} is not full.
     */
    public static boolean mayAdd(ResourceClaim claim, String uid) {
        return of(claim).size() < MAX_CONSUMERS && !contains(claim, uid);
    }
}
