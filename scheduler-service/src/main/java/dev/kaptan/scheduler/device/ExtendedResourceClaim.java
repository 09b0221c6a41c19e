package dev.kaptan.scheduler.device;

import dev.kaptan.helpers.resource.DeviceResourceNames;

import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;

import java.util.List;
import java.util.Map;

/**
 * The ResourceClaim through which DRA devices satisfy a Pod's requests for extended resources
 * (KEP-5004).
 *
 * @param mappings the requests of the claim that each container uses
 */
public record ExtendedResourceClaim(
        ResourceClaim claim, List<ContainerExtendedResourceRequest> mappings) {

    public ExtendedResourceClaim {
        mappings = List.copyOf(mappings);
    }

    static boolean is(ResourceClaim claim) {
        var annotations = claim.getMetadata().getAnnotations();
        return annotations != null
                && "true".equals(annotations.get(DeviceResourceNames.CLAIM_ANNOTATION));
    }

    /**
     * Plans a claim that does not exist yet. Its UID only identifies it in this scheduler.
     *
     * @param classes the DeviceClass of each resource that the claim is to cover
     */
    static ExtendedResourceClaim plan(Pod pod, Map<String, String> classes) {
        var requests = new ExtendedResourceRequests(pod.getSpec(), classes);
        var meta = pod.getMetadata();
        var owner =
                new OwnerReferenceBuilder()
                        .withApiVersion("v1")
                        .withKind("Pod")
                        .withName(meta.getName())
                        .withUid(meta.getUid())
                        .withController(true)
                        .build();
        var claim =
                new ResourceClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(meta.getNamespace())
                        .withGenerateName(meta.getName() + "-extended-resources-")
                        .withUid("extended-resources-" + meta.getUid())
                        .addToAnnotations(DeviceResourceNames.CLAIM_ANNOTATION, "true")
                        .withOwnerReferences(owner)
                        .endMetadata()
                        .withNewSpec()
                        .withNewDevices()
                        .withRequests(requests.requests())
                        .endDevices()
                        .endSpec()
                        .build();
        return new ExtendedResourceClaim(claim, requests.mappings());
    }
}
