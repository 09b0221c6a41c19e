package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.ArrayList;
import java.util.List;

/** Finds the Pods that use a ResourceClaim, and those that still need it. */
final class ResourceClaimConsumers {

    private static final String INDEX = "devices";

    private final Store<Pod> pods;
    private final KubernetesClient client;

    /**
     * Creates an instance.
     *
     * @param pods a store that has the index from {@link #index}
     * @param client used to read Pods that are not in the informer cache
     */
    ResourceClaimConsumers(Store<Pod> pods, KubernetesClient client) {
        this.pods = pods;
        this.client = client;
    }

    /** Indexes Pods by the claims that they use and by the templates of those claims. */
    static CacheIndex<Pod> index() {
        return new CacheIndex<>(
                INDEX,
                pod -> {
                    var values = new ArrayList<String>();
                    String namespace = pod.getMetadata().getNamespace();
                    for (PodResourceClaim entry : pod.getSpec().getResourceClaims()) {
                        String template = entry.getResourceClaimTemplateName();
                        if (template != null) {
                            values.add(template(namespace, template));
                        }
                    }
                    for (PodResourceClaimEntry entry : PodResourceClaimEntry.of(pod)) {
                        if (entry.claim() != null) {
                            values.add(claim(namespace, entry.claim()));
                        }
                    }
                    return values;
                });
    }

    private static String template(String namespace, String name) {
        return "template " + namespace + "/" + name;
    }

    private static String claim(String namespace, String name) {
        return "claim " + namespace + "/" + name;
    }

    List<Pod> ofClaim(String namespace, String name) {
        return pods.byIndex(INDEX, claim(namespace, name));
    }

    List<Pod> ofTemplate(String namespace, String name) {
        return pods.byIndex(INDEX, template(namespace, name));
    }

    /**
     * Returns the consumers in {@code status.reservedFor} that are running or may run. Consumers
     * other than Pods are always kept.
     */
    List<ResourceClaimConsumerReference> activeConsumers(ResourceClaim claim) {
        String namespace = claim.getMetadata().getNamespace();
        return ClaimReservations.of(claim).stream()
                .filter(user -> isActive(namespace, user))
                .toList();
    }

    /**
     * Returns whether the consumer still needs the claim. A Pod that is not in the informer cache
     * is read from the API server.
     */
    private boolean isActive(String namespace, ResourceClaimConsumerReference user) {
        boolean isPod =
                "pods".equals(user.getResource())
                        && (user.getApiGroup() == null || user.getApiGroup().isEmpty());
        if (!isPod) {
            return true;
        }
        Pod pod = pods.get(namespace, user.getName());
        if (pod == null || !hasUid(pod, user.getUid())) {
            pod = client.pods().inNamespace(namespace).withName(user.getName()).get();
        }
        return pod != null && hasUid(pod, user.getUid()) && !isPodDone(pod);
    }

    private static boolean hasUid(Pod pod, String uid) {
        return pod.getMetadata().getUid().equals(uid);
    }

    /** Returns whether the claim was generated for a Pod that will never run again. */
    boolean isOwnerFinished(ResourceClaim claim) {
        var owner = OwnerReferences.controllerOf(claim);
        if (owner == null || !"Pod".equals(owner.getKind())) {
            return false;
        }
        // A missing Pod yields false, because the garbage collector deletes its claims.
        var pod = pods.get(claim.getMetadata().getNamespace(), owner.getName());
        return pod != null && hasUid(pod, owner.getUid()) && isPodDone(pod);
    }

    /** Returns whether none of the Pod's containers is running or will ever run. */
    static boolean isPodDone(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return PodStatusQueries.isFinished(pod)
                || (OwnerReferences.isTerminating(pod) && (node == null || node.isEmpty()));
    }
}
