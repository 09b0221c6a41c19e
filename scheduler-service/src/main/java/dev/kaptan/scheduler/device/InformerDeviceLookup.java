package dev.kaptan.scheduler.device;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.reader.NodeAffinityReader;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Resolves ResourceClaims, ResourceSlices and DeviceClasses from informer caches and holds devices
 * for Pods being bound. Only the scheduling loop looks up and reserves devices.
 */
public final class InformerDeviceLookup implements DeviceLookup {
    private final Store<ResourceClaim> claims;
    private final Store<ResourceSlice> slices;
    private final Store<DeviceClass> classes;
    private final Store<DeviceTaintRule> taintRules;
    private final ExtendedResourceLookup extendedResources;
    private final AllocatedDeviceTracker allocatedDevices = new AllocatedDeviceTracker();
    private final SharedCapacityTracker shares = new SharedCapacityTracker();
    private final DeviceSelectorEvaluator selectors = new DeviceSelectorEvaluator();

    /** Counts ResourceSlice and DeviceTaintRule changes, to detect a stale inventory. */
    private final AtomicLong sliceChanges = new AtomicLong();

    private long inventoryVersion = -1;
    private DeviceInventory inventory = DeviceInventory.EMPTY;

    /**
     * Creates the lookup. Must be called before the informers start and before other event handlers
     * are added.
     *
     * @param hasExtendedResources whether the API server's release lets devices provide extended
     *     resources
     */
    public InformerDeviceLookup(SharedInformers informers, BooleanSupplier hasExtendedResources) {
        // The shares come first, because a hold is released once the other has seen the claim.
        claims = informers.of(ResourceClaim.class).handle(shares).handle(allocatedDevices).store();
        slices =
                informers
                        .of(ResourceSlice.class)
                        .handle(
                                InformerEventHandler.onAny(
                                        changed -> sliceChanges.incrementAndGet()))
                        .store();
        classes = informers.of(DeviceClass.class).store();
        taintRules =
                informers
                        .ofOptional(DeviceTaintRule.class)
                        .handle(
                                InformerEventHandler.onAny(
                                        changed -> sliceChanges.incrementAndGet()))
                        .store();
        extendedResources = new ExtendedResourceLookup(informers, hasExtendedResources);
    }

    @Override
    public DeviceRequirements of(CachedPod pod) {
        try {
            var used = claimsOf(pod);
            var reachedFrom = new ArrayList<List<ParsedNodeSelectorTerm>>();
            for (ResourceClaim claim : withAllocatedExtendedClaim(pod, used)) {
                var allocation = AllocatedDeviceTracker.allocation(claim);
                var terms =
                        allocation == null
                                ? null
                                : NodeAffinityReader.terms(allocation.getNodeSelector());
                if (terms != null) {
                    reachedFrom.add(terms);
                }
            }
            return new DeviceRequirements(null, reachedFrom, allocationFailure(pod, used));
        } catch (DeviceAllocationException allocationException) {
            return DeviceRequirements.rejected(String.valueOf(allocationException.getMessage()));
        }
    }

    @Override
    public Set<String> extendedResourcesOf(CachedPod pod) {
        return pod.demand().requests().extended().isEmpty()
                ? Set.of()
                : extendedResources.classesOf(pod).keySet();
    }

    private List<ResourceClaim> withAllocatedExtendedClaim(
            CachedPod pod, List<ResourceClaim> used) {
        return Stream.concat(
                        used.stream(), Stream.ofNullable(extendedResources.allocatedClaim(pod)))
                .toList();
    }

    private static List<ResourceClaim> with(
            List<ResourceClaim> used, @Nullable ExtendedResourceClaim extended) {
        return Stream.concat(
                        used.stream(),
                        Stream.ofNullable(extended).map(ExtendedResourceClaim::claim))
                .toList();
    }

    /** Nodes that lack the same extended resources share one allocator and its search budget. */
    private Function<NodeDescription, @Nullable String> allocationFailure(
            CachedPod pod, List<ResourceClaim> used) {
        var provided = extendedResources.classesOf(pod);
        var allocators = new HashMap<Map<String, String>, DeviceAllocator>();
        allocators.put(Map.of(), allocator(used));
        return node -> {
            try {
                return allocators
                        .computeIfAbsent(
                                ExtendedResourceLookup.lackingOn(node, provided),
                                lacking ->
                                        allocator(
                                                with(used, extendedResources.claim(pod, lacking))))
                        .failureReason(node);
            } catch (DeviceAllocationException allocationException) {
                return allocationException.getMessage();
            }
        };
    }

    /** Returns the distinct claims of a Pod, all of which must exist. */
    private List<ResourceClaim> claimsOf(CachedPod pod) {
        var used = new LinkedHashSet<ResourceClaim>();
        for (PodResourceClaimEntry entry : pod.rules().devices()) {
            var claim = claim(pod, entry);
            if (claim == null) {
                throw new DeviceAllocationException(missingClaimMessage(pod, entry));
            }
            var allocationException = rejection(pod, entry, claim);
            if (allocationException != null) {
                throw new DeviceAllocationException(allocationException);
            }
            used.add(claim);
        }
        return List.copyOf(used);
    }

    private @Nullable ResourceClaim claim(CachedPod pod, PodResourceClaimEntry entry) {
        return entry.claim() == null ? null : claims.get(pod.id().namespace(), entry.claim());
    }

    private DeviceAllocator allocator(List<ResourceClaim> used) {
        var requested =
                used.stream()
                        .filter(claim -> AllocatedDeviceTracker.allocation(claim) == null)
                        .map(claim -> UnallocatedClaim.of(claim, name -> classes.get(null, name)))
                        .toList();
        return new DeviceAllocator(
                requested,
                requested.isEmpty() ? DeviceInventory.EMPTY : current(),
                new DeviceUsage(allocatedDevices::isTaken, shares::consumed),
                selectors);
    }

    private DeviceInventory current() {
        long now = sliceChanges.get();
        if (now != inventoryVersion) {
            inventory =
                    inventory.withSlices(
                            slices.list().stream()
                                    .map(new TaintRuleApplier(taintRules.list())::apply)
                                    .toList());
            inventoryVersion = now;
        }
        return inventory;
    }

    private static String missingClaimMessage(CachedPod pod, PodResourceClaimEntry entry) {
        return entry.claim() == null
                ? "pod \"%s\": ResourceClaim not created yet".formatted(pod.id())
                : "could not find ResourceClaim \"%s/%s\""
                        .formatted(pod.id().namespace(), entry.claim());
    }

    private @Nullable String rejection(
            CachedPod pod, PodResourceClaimEntry entry, ResourceClaim claim) {
        var meta = claim.getMetadata();
        if (OwnerReferences.isTerminating(claim)) {
            return "resourceclaim \"%s\" is being deleted".formatted(meta.getName());
        }
        var owner = OwnerReferences.controllerOf(claim);
        if (entry.generated() && (owner == null || !pod.uid().equals(owner.getUid()))) {
            return "ResourceClaim %s/%s was not created for pod %s (pod is not owner)"
                    .formatted(meta.getNamespace(), meta.getName(), pod.id());
        }
        if (allocatedDevices.isHeldFor(meta.getUid())) {
            return "resource claim %s/%s is in the process of being allocated"
                    .formatted(meta.getNamespace(), meta.getName());
        }
        return AllocatedDeviceTracker.allocation(claim) == null
                        || ClaimReservations.contains(claim, pod.uid())
                        || ClaimReservations.mayAdd(claim, pod.uid())
                ? null
                : "resourceclaim in use";
    }

    /**
     * Selects devices on a Node and holds them until {@link #release}.
     *
     * @return the update for each claim of the Pod, or null if the devices were taken in the
     *     meantime
     */
    public @Nullable List<ClaimAllocation> reserve(CachedPod pod, NodeDescription node) {
        try {
            var extended =
                    extendedResources.claim(
                            pod,
                            ExtendedResourceLookup.lackingOn(
                                    node, extendedResources.classesOf(pod)));
            var used = with(claimsOf(pod), extended);
            var results = allocator(used).allocate(node).iterator();
            var allocations = new ArrayList<ClaimAllocation>();
            var devices = new HashMap<String, Set<DeviceId>>();
            for (ResourceClaim claim : used) {
                var result =
                        AllocatedDeviceTracker.allocation(claim) == null ? results.next() : null;
                allocations.add(
                        new ClaimAllocation(
                                claim,
                                result,
                                extended != null && extended.claim().equals(claim)
                                        ? extended
                                        : null));
                if (result != null) {
                    devices.put(
                            claim.getMetadata().getUid(),
                            AllocatedDeviceTracker.exclusiveDevices(result));
                }
            }
            if (!allocatedDevices.hold(devices)) {
                return null;
            }
            for (ClaimAllocation each : allocations) {
                if (each.allocation() != null) {
                    shares.hold(each.claim().getMetadata().getUid(), each.allocation());
                }
            }
            return allocations;
        } catch (DeviceAllocationException allocationException) {
            return null;
        }
    }

    /**
     * Releases the devices that {@link #reserve} holds for a claim, once its allocation is written
     * or abandoned.
     */
    public void release(ResourceClaim claim) {
        allocatedDevices.release(claim.getMetadata().getUid());
        shares.release(claim.getMetadata().getUid());
    }

    /** Returns the cached state of a claim, or null if it has been deleted. */
    public @Nullable ResourceClaim current(ResourceClaim claim) {
        var found = claims.get(claim.getMetadata().getNamespace(), claim.getMetadata().getName());
        return found != null && found.getMetadata().getUid().equals(claim.getMetadata().getUid())
                ? found
                : null;
    }

    /** Returns whether the informer cache has the written version of the claim or a later one. */
    public boolean hasObserved(ResourceClaim written) {
        return allocatedDevices.hasObserved(written);
    }

    /** Returns a device of a written claim that another scheduler allocated first, or null. */
    public @Nullable String conflictingDevice(ResourceClaim written) {
        return allocatedDevices.conflictingDevice(written);
    }

    /**
     * Returns the Pod's claims that are worth deallocating: their devices are reachable only from
     * some Nodes, and no other Pod has reserved them.
     */
    public List<ResourceClaim> deallocatableClaims(CachedPod pod) {
        var stated = pod.rules().devices().stream().map(entry -> claim(pod, entry));
        return Stream.concat(stated, Stream.ofNullable(extendedResources.allocatedClaim(pod)))
                .filter(claim -> claim != null && isDeallocatable(claim, pod.uid()))
                .toList();
    }

    private static boolean isDeallocatable(ResourceClaim claim, String uid) {
        var allocation = AllocatedDeviceTracker.allocation(claim);
        return allocation != null
                && allocation.getNodeSelector() != null
                && ClaimReservations.of(claim).stream().allMatch(user -> uid.equals(user.getUid()));
    }
}
