package dev.kaptan.scheduler.api;

import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.ResourceClaimPatcher;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.scheduler.device.ClaimAllocation;
import dev.kaptan.scheduler.model.PodId;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Changes of ResourceClaims. Each names the version that it was decided on; where somebody else was
 * faster, it is decided again on the newer one.
 */
public final class ResourceClaimWriter {

    private static final int ATTEMPTS = 5;

    private final KubernetesClient client;
    private final ResourceClaimPatcher patches;

    public ResourceClaimWriter(KubernetesClient client) {
        this.client = client;
        this.patches = new ResourceClaimPatcher(client);
    }

    /**
     * Gives a claim its devices, if it has none, and enters the Pod as its user.
     *
     * @throws IllegalStateException if the claim is gone, or was allocated by others
     */
    ResourceClaim write(ClaimAllocation wanted, PodId pod) {
        return decided(wanted.claim(), claim -> writeOnce(claim, wanted, pod));
    }

    private ResourceClaim writeOnce(ResourceClaim claim, ClaimAllocation wanted, PodId pod) {
        if (OwnerReferences.terminating(claim)) {
            throw deleted(claim);
        }
        boolean allocated = claim.getStatus() != null && claim.getStatus().getAllocation() != null;
        if (allocated == (wanted.allocation() != null)) {
            throw new IllegalStateException(
                    "claim %s/%s got %s in the meantime"
                            .formatted(
                                    pod.namespace(),
                                    claim.getMetadata().getName(),
                                    allocated ? "allocated elsewhere" : "deallocated"));
        }
        var current = wanted.allocation() == null ? claim : kept(claim);
        return patches.reserve(current, pod.name(), pod.uid(), wanted.allocation());
    }

    private ResourceClaim kept(ResourceClaim claim) {
        var finalizers = new ArrayList<>(claim.getMetadata().getFinalizers());
        if (finalizers.contains(ResourceClaimPatcher.FINALIZER)) {
            return claim;
        }
        finalizers.add(ResourceClaimPatcher.FINALIZER);
        return patches.finalizers(claim, finalizers);
    }

    /** Takes back what {@link #write} wrote, as far as it did. */
    void withdraw(ClaimAllocation written, String podUid) {
        var current = get(written.claim());
        if (current != null && ClaimReservations.contains(current, podUid)) {
            var released =
                    decided(
                            current,
                            claim -> {
                                var others =
                                        ClaimReservations.of(claim).stream()
                                                .filter(user -> !podUid.equals(user.getUid()))
                                                .toList();
                                return patches.release(
                                        claim,
                                        others,
                                        others.isEmpty() && written.allocation() != null);
                            });
        }
    }

    /** Takes the devices and the users of a claim. */
    ResourceClaim free(ResourceClaim claim) {
        return patches.release(claim, List.of(), true);
    }

    private ResourceClaim decided(ResourceClaim seen, UnaryOperator<ResourceClaim> change) {
        var claim = seen;
        for (int attempt = 1; ; attempt++) {
            try {
                return change.apply(claim);
            } catch (KubernetesClientException refused) {
                if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw refused;
                }
            }
            claim = get(seen);
            if (claim == null) {
                throw deleted(seen);
            }
        }
    }

    private static IllegalStateException deleted(ResourceClaim claim) {
        var meta = claim.getMetadata();
        return new IllegalStateException(
                "claim %s/%s got deleted in the meantime"
                        .formatted(meta.getNamespace(), meta.getName()));
    }

    /** The claim as it is now; null if it is gone, be it that a namesake came after. */
    private @Nullable ResourceClaim get(ResourceClaim seen) {
        var current =
                client.resources(ResourceClaim.class)
                        .inNamespace(seen.getMetadata().getNamespace())
                        .withName(seen.getMetadata().getName())
                        .get();
        return current != null && seen.getMetadata().getUid().equals(current.getMetadata().getUid())
                ? current
                : null;
    }
}
