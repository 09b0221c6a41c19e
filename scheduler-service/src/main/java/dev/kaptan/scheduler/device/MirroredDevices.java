package dev.kaptan.scheduler.device;

import dev.kaptan.client.cache.Handler;
import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimEntry;
import dev.kaptan.client.device.ReservedFor;
import dev.kaptan.client.meta.Owners;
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
public final class MirroredDevices implements DeviceLookup {
    private final Store<ResourceClaim> claims;
    private final Store<ResourceSlice> slices;
    private final Store<DeviceClass> classes;
    private final DeviceLedger ledger = new DeviceLedger();
    private final Selectors selectors = new Selectors();

    /** How often slices have changed, and how often they had for the inventory. */
    private final AtomicLong changes = new AtomicLong();

    private long known = -1;
    private Inventory inventory = Inventory.EMPTY;

    /** To be made before the informers start, and before others hear of changes. */
    public MirroredDevices(Informers informers) {
        claims = informers.of(ResourceClaim.class).handle(ledger).store();
        slices =
                informers
                        .of(ResourceSlice.class)
                        .handle(Handler.onAny(changed -> changes.incrementAndGet()))
                        .store();
        classes = informers.of(DeviceClass.class).store();
    }

    @Override
    public DeviceDemand of(PodInfo pod) {
        try {
            var used = used(pod);
            var reachedFrom = new ArrayList<List<NodeTerm>>();
            for (ResourceClaim claim : used) {
                var allocation = DeviceLedger.allocation(claim);
                var terms =
                        allocation == null
                                ? null
                                : NodeSelectors.terms(allocation.getNodeSelector());
                if (terms != null) {
                    reachedFrom.add(terms);
                }
            }
            return new DeviceDemand(null, reachedFrom, allocator(used)::lack);
        } catch (Refusal refusal) {
            return DeviceDemand.refused(String.valueOf(refusal.getMessage()));
        }
    }

    /** The claims of a Pod that has them all, each once. */
    private List<ResourceClaim> used(PodInfo pod) {
        var used = new LinkedHashSet<ResourceClaim>();
        for (ClaimEntry entry : pod.rules().devices()) {
            var claim = claim(pod, entry);
            if (claim == null) {
                throw new Refusal(missing(pod, entry));
            }
            var refusal = refusal(pod, entry, claim);
            if (refusal != null) {
                throw new Refusal(refusal);
            }
            used.add(claim);
        }
        return List.copyOf(used);
    }

    private @Nullable ResourceClaim claim(PodInfo pod, ClaimEntry entry) {
        return entry.claim() == null ? null : claims.get(pod.name().namespace(), entry.claim());
    }

    private DeviceAllocator allocator(List<ResourceClaim> used) {
        var asked =
                used.stream()
                        .filter(claim -> DeviceLedger.allocation(claim) == null)
                        .map(claim -> AskedClaim.of(claim, name -> classes.get(null, name)))
                        .toList();
        return new DeviceAllocator(
                asked, asked.isEmpty() ? Inventory.EMPTY : current(), ledger::isTaken, selectors);
    }

    private Inventory current() {
        long now = changes.get();
        if (now != known) {
            inventory = inventory.after(slices.list());
            known = now;
        }
        return inventory;
    }

    private static String missing(PodInfo pod, ClaimEntry entry) {
        return entry.claim() == null
                ? "pod \"%s\": ResourceClaim not created yet".formatted(pod.name())
                : "could not find ResourceClaim \"%s/%s\""
                        .formatted(pod.name().namespace(), entry.claim());
    }

    private @Nullable String refusal(PodInfo pod, ClaimEntry entry, ResourceClaim claim) {
        var meta = claim.getMetadata();
        if (Owners.terminating(claim)) {
            return "resourceclaim \"%s\" is being deleted".formatted(meta.getName());
        }
        var owner = Owners.controllerOf(claim);
        if (entry.generated() && (owner == null || !pod.uid().equals(owner.getUid()))) {
            return "ResourceClaim %s/%s was not created for pod %s (pod is not owner)"
                    .formatted(meta.getNamespace(), meta.getName(), pod.name());
        }
        if (ledger.isHeldFor(meta.getUid())) {
            return "resource claim %s/%s is in the process of being allocated"
                    .formatted(meta.getNamespace(), meta.getName());
        }
        return DeviceLedger.allocation(claim) == null
                        || ReservedFor.contains(claim, pod.uid())
                        || ReservedFor.mayAdd(claim, pod.uid())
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
                var result = DeviceLedger.allocation(claim) == null ? results.next() : null;
                allocations.add(new ClaimAllocation(claim, result));
                if (result != null) {
                    devices.put(claim.getMetadata().getUid(), DeviceLedger.exclusive(result));
                }
            }
            return ledger.hold(devices) ? allocations : null;
        } catch (Refusal refusal) {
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
        var allocation = DeviceLedger.allocation(claim);
        return allocation != null
                && allocation.getNodeSelector() != null
                && ReservedFor.of(claim).stream().allMatch(user -> uid.equals(user.getUid()));
    }
}
