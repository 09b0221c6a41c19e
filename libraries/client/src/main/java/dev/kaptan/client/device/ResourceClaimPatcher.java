package dev.kaptan.client.device;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Patches ResourceClaims. Every patch includes the observed resourceVersion, because schedulers and
 * the controller may change a claim concurrently.
 */
public final class ResourceClaimPatcher {

    /** Upstream's finalizer, which protects a claim while it has allocated devices. */
    public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final KubernetesClient client;

    public ResourceClaimPatcher(KubernetesClient client) {
        this.client = client;
    }

    /** Replaces the claim's finalizers. */
    public ResourceClaim finalizers(ResourceClaim claim, List<String> finalizers) {
        var patch =
                "{\"metadata\":{\"resourceVersion\":\"%s\",\"finalizers\":%s}}"
                        .formatted(claim.getMetadata().getResourceVersion(), json(finalizers));
        return client.resource(claim).patch(MERGE, patch);
    }

    /**
     * Adds a Pod to the claim's consumers.
     *
     * @param allocation the devices to allocate; null if the claim is already allocated
     */
    public ResourceClaim reserve(
            ResourceClaim claim, String pod, String uid, @Nullable AllocationResult allocation) {
        var users = new ArrayList<>(ClaimReservations.of(claim));
        users.add(
                new ResourceClaimConsumerReferenceBuilder()
                        .withResource("pods")
                        .withName(pod)
                        .withUid(uid)
                        .build());
        var devices = allocation == null ? "" : ",\"allocation\":" + json(allocation);
        return status(claim, users, devices);
    }

    /**
     * Replaces the claim's consumers with the given ones, and optionally deallocates its devices.
     */
    public ResourceClaim release(
            ResourceClaim claim, List<ResourceClaimConsumerReference> users, boolean deallocate) {
        return status(claim, users, deallocate ? ",\"allocation\":null,\"devices\":null" : "");
    }

    private ResourceClaim status(
            ResourceClaim claim, List<ResourceClaimConsumerReference> users, String more) {
        var patch =
                "{\"metadata\":{\"resourceVersion\":\"%s\"},\"status\":{\"reservedFor\":%s%s}}"
                        .formatted(
                                claim.getMetadata().getResourceVersion(),
                                users.isEmpty() ? "null" : json(users),
                                more);
        return client.resource(claim).status().patch(MERGE, patch);
    }

    private String json(Object value) {
        return client.getKubernetesSerialization().asJson(value);
    }
}
