package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.device.ResourceClaimPatcher;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.ArrayList;

/** Applies the controller's plans to ResourceClaims. */
final class ResourceClaimWriter {

    private final KubernetesClient client;
    private final ResourceClaimPatcher patches;

    ResourceClaimWriter(KubernetesClient client) {
        this.client = client;
        this.patches = new ResourceClaimPatcher(client);
    }

    void execute(ResourceClaimPlan plan, ResourceClaim claim) {
        var current =
                plan.release() ? patches.release(claim, plan.users(), plan.deallocate()) : claim;
        if (plan.removeFinalizer()) {
            var finalizers = new ArrayList<>(current.getMetadata().getFinalizers());
            finalizers.remove(ResourceClaimPatcher.FINALIZER);
            var unprotected = patches.finalizers(current, finalizers);
        }
        if (plan.delete()) {
            var deleted = client.resource(claim).delete();
        }
    }

    /** Adds a Pod to the claim's consumers. */
    void reserve(ResourceClaim claim, Pod pod) {
        var meta = pod.getMetadata();
        var reserved = patches.reserve(claim, meta.getName(), meta.getUid(), null);
    }
}
