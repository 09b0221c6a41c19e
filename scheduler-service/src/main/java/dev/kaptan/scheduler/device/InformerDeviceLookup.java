package dev.kaptan.scheduler.device;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.NodeTerm;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.reader.NodeSelectors;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * ResourceClaims, slices and classes as the informers mirror them, and the devices that are held
 * for Pods on their way to a Node. The scheduling loop alone asks and reserves.
 */
public final class InformerDeviceLookup implements DeviceLookup {
    private final Store<ResourceClaim> claims;
    private final Store<ResourceSlice> slices;
    private final Store<DeviceClass> classes;
    private final AllocatedDevices ledger = new AllocatedDevices();
    private final DeviceSelectors selectors = new DeviceSelectors();

    /** How often slices have changed, and how often they had for the inventory. */
    private final AtomicLong changes = new AtomicLong();

    private long known = -1;
    private DeviceInventory inventory = DeviceInventory.EMPTY;

    /** To be made before the informers start, and before others hear of changes. */
    public InformerDeviceLookup(SharedInformers informers) {
        claims = informers.of(ResourceClaim.class).handle(ledger).store();
        slices =
                informers
                        .of(ResourceSlice.class)
                        .handle(InformerEventHandler.onAny(changed -> changes.incrementAndGet()))
                        .store();
        classes = informers.of(DeviceClass.class).store();
    }

    @Override
    public DeviceRequirements of(PodInfo pod) {
        try {
            var used = used(pod);
            var reachedFrom = new ArrayList<List<NodeTerm>>();
            for (ResourceClaim claim : used) {
                var allocation = AllocatedDevices.allocation(claim);
                var terms =
                        allocation == null
                                ? null
                                : NodeSelectors.terms(allocation.getNodeSelector());
                if (terms != null) {
                    reachedFrom.add(terms);
                }
            }
            return new DeviceRequirements(null, reachedFrom, allocator(used)::lack);
        } catch (DeviceAllocationException refusal) {
            return DeviceRequirements.refused(String.valueOf(refusal.getMessage()));
        }
    }

    /** The claims of a Pod that has them all, each once. */
    private List<ResourceClaim> used(PodInfo pod) {
        var used = new LinkedHashSet<ResourceClaim>();
        for (PodResourceClaimEntry entry : pod.rules().devices()) {
            var claim = claim(pod, entry);
            if (claim == null) {
                throw new DeviceAllocationException(missing(pod, entry));
            }
            var refusal = refusal(pod, entry, claim);
            if (refusal != null) {
                throw new DeviceAllocationException(refusal);
            }
            used.add(claim);
        }
        return List.copyOf(used);
    }

    private @Nullable ResourceClaim claim(PodInfo pod, PodResourceClaimEntry entry) {
        return entry.claim() == null ? null : claims.get(pod.name().namespace(), entry.claim());
    }

    private DeviceAllocator allocator(List<ResourceClaim> used) {
        var asked =
                used.stream()
                        .filter(claim -> AllocatedDevices.allocation(claim) == null)
                        .map(claim -> UnallocatedClaim.of(claim, name -> classes.get(null, name)))
                        .toList();
        return new DeviceAllocator(
                asked, asked.isEmpty() ? DeviceInventory.EMPTY : current(), ledger::isTaken, selectors);
    }

    private DeviceInventory current() {
        long now = changes.get();
        if (now != known) {
            inventory = inventory.after(slices.list());
            known = now;
        }
        return inventory;
    }

    private static String missing(PodInfo pod, PodResourceClaimEntry entry) {
        return entry.claim() == null
                ? "pod \"%s\": ResourceClaim not created yet".formatted(pod.name())
                : "could not find ResourceClaim \"%s/%s\""
                        .formatted(pod.name().namespace(), entry.claim());
    }

    private @Nullable String refusal(PodInfo pod, PodResourceClaimEntry entry, ResourceClaim claim) {
        var meta = claim.getMetadata();
        if (OwnerReferences.terminating(claim)) {
            return "resourceclaim \"%s\" is being deleted".formatted(meta.getName());
        }
        var owner = OwnerReferences.controllerOf(claim);
        if (entry.generated() && (owner == null || !pod.uid().equals(owner.getUid()))) {
            return "ResourceClaim %s/%s was not created for pod %s (pod is not owner)"
                    .formatted(meta.getNamespace(), meta.getName(), pod.name());
        }
        if (ledger.isHeldFor(meta.getUid())) {
            return "resource claim %s/%s is in the process of being allocated"
                    .formatted(meta.getNamespace(), meta.getName());
        }
        return AllocatedDevices.allocation(claim) == null
                        || ClaimReservations.contains(claim, pod.uid())
                        || ClaimReservations.mayAdd(claim, pod.uid())
                ? null
                : "resourceclaim in use";
    }

    /**
     * Chooses devices on a Node and holds them until {@link #settled}.
     *
     * @return what is to be written for each claim of the Pod; null if others were faster
     */
    public @Nullable List<ClaimAllocation> reserve(PodInfo pod, NodeDescription node) {
        try {
            var used = used(pod);
            var results = allocator(used).allocate(node).iterator();
            var allocations = new ArrayList<ClaimAllocation>();
            var devices = new HashMap<String, Set<DeviceId>>();
            for (ResourceClaim claim : used) {
                var result = AllocatedDevices.allocation(claim) == null ? results.next() : null;
                allocations.add(new ClaimAllocation(claim, result));
                if (result != null) {
                    devices.put(claim.getMetadata().getUid(), AllocatedDevices.exclusive(result));
                }
            }
            return ledger.hold(devices) ? allocations : null;
        } catch (DeviceAllocationException refusal) {
            return null;
        }
    }

    /** The claim has been written, or will not be: nothing more is held for it. */
    public void settled(ResourceClaim claim) {
        ledger.release(claim.getMetadata().getUid());
    }

    /** Whether the mirror shows a claim as it was written, or later. */
    public boolean shows(ResourceClaim written) {
        return ledger.shows(written);
    }

    /**
     * A device of a written claim that another scheduler gave away before; null if there is none.
     */
    public @Nullable String contested(ResourceClaim written) {
        return ledger.contested(written);
    }

    /**
     * Claims that have devices on some Nodes, and no user but perhaps this Pod: they may get
     * others.
     */
    public List<ResourceClaim> idle(PodInfo pod) {
        return pod.rules().devices().stream()
                .map(entry -> claim(pod, entry))
                .filter(claim -> claim != null && isIdle(claim, pod.uid()))
                .toList();
    }

    private static boolean isIdle(ResourceClaim claim, String uid) {
        var allocation = AllocatedDevices.allocation(claim);
        return allocation != null
                && allocation.getNodeSelector() != null
                && ClaimReservations.of(claim).stream().allMatch(user -> uid.equals(user.getUid()));
    }
}
