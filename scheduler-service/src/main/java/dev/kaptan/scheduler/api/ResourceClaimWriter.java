package dev.kaptan.scheduler.api;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.ResourceClaimPatcher;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.scheduler.device.ClaimAllocation;
import dev.kaptan.scheduler.model.PodId;

import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Updates ResourceClaims. Each write is conditional on the observed resourceVersion and is
 * recomputed after a conflict.
 */
public final class ResourceClaimWriter {

    private static final int ATTEMPTS = 5;

    private final KubernetesClient client;
    private final ResourceClaimPatcher patches;
    private final ServerRelease release;
    private final InstantSource clock;

    public ResourceClaimWriter(
            KubernetesClient client, ServerRelease release, InstantSource clock) {
        this.release = release;
        this.clock = clock;
        this.client = client;
        this.patches = new ResourceClaimPatcher(client);
    }

    /**
     * Allocates the claim if necessary and adds the Pod to {@code reservedFor}.
     *
     * @throws IllegalStateException if the claim was deleted or allocated elsewhere
     */
    ResourceClaim write(ClaimAllocation desired, PodId pod) {
        return retryOnConflict(desired.claim(), claim -> writeOnce(claim, desired, pod));
    }

    /** Creates the claim that the scheduler has planned for a Pod's extended resources. */
    ResourceClaim create(ResourceClaim planned) {
        return client.resource(planned.edit().editMetadata().withUid(null).endMetadata().build())
                .create();
    }

    void delete(ResourceClaim claim) {
        client.resource(claim).delete();
    }

    /** Tells the kubelet which claim backs the Pod's extended resources. */
    void recordInPod(
            PodId pod, ResourceClaim claim, List<ContainerExtendedResourceRequest> mappings) {
        var status =
                Map.of(
                        "resourceClaimName",
                        claim.getMetadata().getName(),
                        "requestMappings",
                        mappings);
        var patch =
                Map.of(
                        "metadata",
                        Map.of("uid", pod.uid()),
                        "status",
                        Map.of("extendedResourceClaimStatus", status));
        client.pods()
                .inNamespace(pod.namespace())
                .withName(pod.name())
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(patch));
    }

    private ResourceClaim writeOnce(ResourceClaim claim, ClaimAllocation desired, PodId pod) {
        if (OwnerReferences.isTerminating(claim)) {
            throw deletedError(claim);
        }
        boolean allocated = claim.getStatus() != null && claim.getStatus().getAllocation() != null;
        if (allocated == (desired.allocation() != null)) {
            throw new IllegalStateException(
                    "claim %s/%s got %s in the meantime"
                            .formatted(
                                    pod.namespace(),
                                    claim.getMetadata().getName(),
                                    allocated ? "allocated elsewhere" : "deallocated"));
        }
        var current = desired.allocation() == null ? claim : withFinalizer(claim);
        return patches.reserve(current, pod.name(), pod.uid(), stamped(desired.allocation()));
    }

    private @Nullable AllocationResult stamped(@Nullable AllocationResult allocation) {
        return allocation == null
                        || !release.get().enables(FeatureGate.DRA_DEVICE_BINDING_CONDITIONS)
                ? allocation
                : allocation
                        .edit()
                        .withAllocationTimestamp(ApiTimestamps.seconds(clock.instant()))
                        .build();
    }

    private ResourceClaim withFinalizer(ResourceClaim claim) {
        var finalizers = new ArrayList<>(claim.getMetadata().getFinalizers());
        if (finalizers.contains(ResourceClaimPatcher.FINALIZER)) {
            return claim;
        }
        finalizers.add(ResourceClaimPatcher.FINALIZER);
        return patches.finalizers(claim, finalizers);
    }

    /**
     * Undoes {@link #write}: removes the Pod from {@code reservedFor}.
     *
     * @param deallocate whether to clear the allocation too, if no other Pod uses it
     */
    void withdraw(ResourceClaim written, String podUid, boolean deallocate) {
        var current = get(written);
        if (current != null && ClaimReservations.contains(current, podUid)) {
            var released =
                    retryOnConflict(
                            current,
                            claim -> {
                                var others =
                                        ClaimReservations.of(claim).stream()
                                                .filter(user -> !podUid.equals(user.getUid()))
                                                .toList();
                                return patches.release(
                                        claim, others, others.isEmpty() && deallocate);
                            });
        }
    }

    /** Clears a claim's allocation and {@code reservedFor}. */
    ResourceClaim deallocate(ResourceClaim claim) {
        return patches.release(claim, List.of(), true);
    }

    private ResourceClaim retryOnConflict(ResourceClaim seen, UnaryOperator<ResourceClaim> change) {
        var claim = seen;
        for (int attempt = 1; ; attempt++) {
            try {
                return change.apply(claim);
            } catch (KubernetesClientException rejected) {
                if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw rejected;
                }
            }
            claim = get(seen);
            if (claim == null) {
                throw deletedError(seen);
            }
        }
    }

    private static IllegalStateException deletedError(ResourceClaim claim) {
        var meta = claim.getMetadata();
        return new IllegalStateException(
                "claim %s/%s got deleted in the meantime"
                        .formatted(meta.getNamespace(), meta.getName()));
    }

    /**
     * Fetches the claim. Returns null if it was deleted, even if it was recreated with the same
     * name.
     */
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
