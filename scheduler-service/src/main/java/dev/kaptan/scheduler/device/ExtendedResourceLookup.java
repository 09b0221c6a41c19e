package dev.kaptan.scheduler.device;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.helpers.resource.DeviceResourceNames;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Finds the extended resources that DeviceClasses provide, and the claim through which a Pod gets
 * them.
 */
final class ExtendedResourceLookup {

    /** As upstream, the newest class provides a resource, and the first by name among equals. */
    private static final Comparator<DeviceClass> PRECEDENCE =
            Comparator.comparing((DeviceClass each) -> each.getMetadata().getCreationTimestamp())
                    .reversed()
                    .thenComparing(each -> each.getMetadata().getName());

    private final Store<DeviceClass> classes;
    private final Store<ResourceClaim> claims;
    private final Store<Pod> pods;
    private final BooleanSupplier enabled;

    /**
     * @param enabled whether the API server's release has the feature
     */
    ExtendedResourceLookup(SharedInformers informers, BooleanSupplier enabled) {
        this.classes = informers.of(DeviceClass.class).store();
        this.claims = informers.of(ResourceClaim.class).index(CacheIndex.byController()).store();
        this.pods = informers.of(Pod.class).store();
        this.enabled = enabled;
    }

    /** Returns the name of the DeviceClass for each of the Pod's resources that one provides. */
    Map<String, String> classesOf(CachedPod pod) {
        var found = new HashMap<String, String>();
        pod.demand()
                .requests()
                .extended()
                .forEach((resource, amount) -> {
                    DeviceClass provider = amount > 0 ? provider(resource) : null;
                    if (provider != null) {
                        found.put(resource, provider.getMetadata().getName());
                    }
                });
        return found;
    }

    private @Nullable DeviceClass provider(String resource) {
        if (resource.startsWith(DeviceResourceNames.CLASS_PREFIX)) {
            return enabled.getAsBoolean()
                    ? classes.get(
                            null, resource.substring(DeviceResourceNames.CLASS_PREFIX.length()))
                    : null;
        }
        return classes.list().stream()
                .filter(each -> resource.equals(each.getSpec().getExtendedResourceName()))
                .min(PRECEDENCE)
                .orElse(null);
    }

    /**
     * Returns the resources that need devices on a Node. What the Node itself advertises takes
     * precedence.
     */
    static Map<String, String> lackingOn(NodeDescription node, Map<String, String> classes) {
        var lacking = new HashMap<>(classes);
        lacking.keySet().removeIf(resource -> node.allocatable().extended(resource) > 0);
        return lacking;
    }

    /** Returns the claim that an interrupted attempt to bind the Pod has allocated, or null. */
    @Nullable ResourceClaim allocatedClaim(CachedPod pod) {
        return claims.byIndex(CacheIndex.CONTROLLER, pod.uid()).stream()
                .filter(claim ->
                        ExtendedResourceClaim.is(claim)
                                && !OwnerReferences.isTerminating(claim)
                                && AllocatedDeviceTracker.allocation(claim) != null)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the Pod's allocated claim, or else plans one. Returns null if there are no resources.
     *
     * @throws DeviceAllocationException if the Pod no longer exists
     */
    @Nullable ExtendedResourceClaim claim(CachedPod pod, Map<String, String> resources) {
        if (resources.isEmpty()) {
            return null;
        }
        Pod current = pods.get(pod.id().namespace(), pod.id().name());
        if (current == null || !current.getMetadata().getUid().equals(pod.uid())) {
            throw new DeviceAllocationException("pod \"%s\" was deleted".formatted(pod.id()));
        }
        var planned = ExtendedResourceClaim.plan(current, resources);
        ResourceClaim allocated = allocatedClaim(pod);
        return allocated == null
                ? planned
                : new ExtendedResourceClaim(allocated, planned.mappings());
    }
}
