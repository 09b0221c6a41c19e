package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.ArrayList;
import java.util.List;

/** Tells which Pods use a ResourceClaim, and which of them still need it. */
final class ResourceClaimConsumers {

    private static final String INDEX = "devices";

    private final Store<Pod> pods;
    private final KubernetesClient client;

    /**
     * @param pods with the {@link #index}
     * @param client asked about Pods that the mirror does not hold
     */
    ResourceClaimConsumers(Store<Pod> pods, KubernetesClient client) {
        this.pods = pods;
        this.client = client;
    }

    /** Pods by the claims that they use and the templates that these are made from. */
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
        return pods.by(INDEX, claim(namespace, name));
    }

    List<Pod> ofTemplate(String namespace, String name) {
        return pods.by(INDEX, template(namespace, name));
    }

    /** The users of {@code status.reservedFor} that run or may run. Others than Pods stay. */
    List<ResourceClaimConsumerReference> needing(ResourceClaim claim) {
        String namespace = claim.getMetadata().getNamespace();
        return ClaimReservations.of(claim).stream().filter(user -> needs(namespace, user)).toList();
    }

    /**
     * The mirror may not know a Pod yet that the scheduler reserved the claim for a moment ago, so
     * the server has the last word.
     */
    private boolean needs(String namespace, ResourceClaimConsumerReference user) {
        boolean isPod =
                "pods".equals(user.getResource())
                        && (user.getApiGroup() == null || user.getApiGroup().isEmpty());
        if (!isPod) {
            return true;
        }
        Pod pod = pods.get(namespace, user.getName());
        if (pod == null || !is(pod, user.getUid())) {
            pod = client.pods().inNamespace(namespace).withName(user.getName()).get();
        }
        return pod != null && is(pod, user.getUid()) && !hasEnded(pod);
    }

    private static boolean is(Pod pod, String uid) {
        return pod.getMetadata().getUid().equals(uid);
    }

    /** Whether the claim was made for a Pod that will not run any more. */
    boolean ownerEnded(ResourceClaim claim) {
        var owner = OwnerReferences.controllerOf(claim);
        if (owner == null || !"Pod".equals(owner.getKind())) {
            return false;
        }
        // Where the Pod itself is gone its claims go with it, by garbage collection.
        var pod = pods.get(claim.getMetadata().getNamespace(), owner.getName());
        return pod != null && is(pod, owner.getUid()) && hasEnded(pod);
    }

    /** Whether no container of the Pod runs, nor ever will. */
    static boolean hasEnded(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return PodState.finished(pod)
                || (OwnerReferences.terminating(pod) && (node == null || node.isEmpty()));
    }
}
