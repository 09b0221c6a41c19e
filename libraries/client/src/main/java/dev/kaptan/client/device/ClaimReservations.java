package dev.kaptan.client.device;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;

import java.util.List;

/** The users of a ResourceClaim, {@code status.reservedFor}. */
public final class ClaimReservations {

    /** Upstream's ResourceClaimReservedForMaxSize. */
    private static final int MOST = 256;

    private ClaimReservations() {}

    /** All of them. */
    public static List<ResourceClaimConsumerReference> of(ResourceClaim claim) {
        return claim.getStatus() == null ? List.of() : claim.getStatus().getReservedFor();
    }

    /** Whether the object of that uid may use the claim already. */
    public static boolean contains(ResourceClaim claim, String uid) {
        return of(claim).stream().anyMatch(user -> uid.equals(user.getUid()));
    }

    /** Whether that object is missing and there is room for it. */
    public static boolean mayAdd(ResourceClaim claim, String uid) {
        return of(claim).size() < MOST && !contains(claim, uid);
    }
}
