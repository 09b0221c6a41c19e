package dev.kaptan.agent.device;

import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.device.ClaimInfo.DriverState;
import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.ContainerSpec;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/**
 * Prepares and unprepares the DRA devices of this node's Pods. Each request is recorded on disk
 * first, so that it can be completed or undone after a crash of the agent or driver. A hanging
 * driver blocks only the Pods that use its claims.
 */
public final class DraManager {
    private final ClaimInfoCache claimInfos;
    private final SiblingClaims siblings;
    private final DraPluginManager drivers;
    private final DraApi api;
    private final CdiDeviceInjector cdi;
    private final String boot;
    private final KeyedMutex locks = new KeyedMutex();

    /**
     * @param directory the checkpoint directory
     * @param siblings returns those of the host's other nodes
     * @param boot the host's boot ID; prepared devices do not survive a reboot
     */
    public DraManager(
            Path directory,
            Supplier<List<Path>> siblings,
            DraPluginManager drivers,
            DraApi api,
            CdiDeviceInjector cdi,
            String boot) {
        this.claimInfos = new ClaimInfoCache(directory);
        this.siblings = new SiblingClaims(siblings, cdi, boot);
        this.drivers = drivers;
        this.api = api;
        this.cdi = cdi;
        this.boot = boot;
    }

    /**
     * Prepares the devices of all of a Pod's claims, unless they are already prepared. Validates
     * all claims before calling any driver, so that a Pod with an invalid claim needs no cleanup.
     *
     * @throws IOException if a claim is invalid or a driver fails
     */
    public void prepare(Pod pod) throws IOException {
        var uid = PodAccessors.uid(pod);
        var missing = new LinkedHashMap<ClaimInfo, ResourceClaim>();
        for (var use : PodClaimReference.of(pod)) {
            var known = claimInfos.find(key(pod, use));
            if (known == null || !known.isPrepared(boot) || !known.isUsedBy(uid)) {
                var claim = ResourceClaimValidator.fetch(pod, use, api);
                missing.put(validate(pod, use, claim), claim);
            }
        }
        for (var each : missing.entrySet()) {
            var note = each.getKey();
            var results = ResourceClaimValidator.results(each.getValue());
            siblings.whileFree(results, () -> locks.withLock(note.key(), () -> prepare(uid, note)));
        }
    }

    private static String key(Pod pod, PodClaimReference use) {
        return ClaimInfo.key(pod.getMetadata().getNamespace(), use.claim());
    }

    private ClaimInfo validate(Pod pod, PodClaimReference use, ResourceClaim claim)
            throws IOException {
        var note = ResourceClaimValidator.of(pod, use, claim);
        for (var driverState : note.parts()) {
            var registered = drivers.require(driverState.driver());
        }
        return note;
    }

    private void prepare(String pod, ClaimInfo fresh) throws IOException {
        var before = claimInfos.find(fresh.key());
        requireSame(fresh, before);
        var note = (before == null ? fresh : before).withPod(pod);
        claimInfos.write(note);
        if (note.isPrepared(boot)) {
            return;
        }
        var ready = new ArrayList<DriverState>();
        for (var driverState : note.parts()) {
            ready.add(
                    new DriverState(
                            driverState.driver(),
                            drivers.require(driverState.driver()).prepare(note)));
        }
        claimInfos.write(note.prepared(ready, boot));
    }

    /**
     * Fails if an older claim with the same name, or an older allocation of this claim, is still
     * prepared. This can happen after a Pod is force-deleted.
     */
    private static void requireSame(ClaimInfo fresh, @Nullable ClaimInfo before)
            throws PluginDriverException {
        if (before != null && !before.uid().equals(fresh.uid())) {
            throw PluginDriverException.of(
                    "old ResourceClaim with same name %s and different UID %s still exists (previous pod force-deleted?!)"
                            .formatted(fresh.name(), before.uid()));
        }
        if (before != null && !before.allocation().equals(fresh.allocation())) {
            throw PluginDriverException.of(
                    "ResourceClaim %s was previously allocated other devices, which are still in use"
                            .formatted(fresh.name()));
        }
    }

    /**
     * Adds a container's DRA devices to its runtime spec. The Pod must already be prepared.
     *
     * @throws PodConfigException if a device cannot be provided on this node
     */
    public ContainerSpec addTo(ContainerSpec spec, Pod pod, PodContainer container) {
        var names = requireDevices(pod, container).stream().flatMap(each -> each.cdi().stream());
        return cdi.add(spec, names.toList());
    }

    /** Returns a container's devices; none until the Pod is prepared. */
    public List<ClaimedDevice> devices(Pod pod, PodContainer container) {
        try {
            return requireDevices(pod, container);
        } catch (PodConfigException unprepared) {
            return List.of();
        }
    }

    private List<ClaimedDevice> requireDevices(Pod pod, PodContainer container) {
        var found = new ArrayList<ClaimedDevice>();
        try {
            for (var use : PodClaimReference.of(pod)) {
                var note = claimInfos.find(key(pod, use));
                for (var request : use.requests(pod, container.spec())) {
                    if (note == null) {
                        throw PodConfigException.of(
                                "unable to get information for ResourceClaim " + use.claim());
                    }
                    found.addAll(note.devices(request));
                }
            }
        } catch (PluginDriverException notCreated) {
            throw PodConfigException.of(String.valueOf(notCreated.getMessage()));
        }
        return found.stream().distinct().toList();
    }

    /**
     * Unprepares the devices of a Pod whose containers have terminated. Idempotent.
     *
     * @throws IOException for the first claim whose driver failed; the others are still unprepared
     */
    public void release(String pod) throws IOException {
        @Nullable IOException failure = null;
        for (var note : claimInfos.of(pod)) {
            try {
                locks.withLock(note.key(), () -> release(pod, note.key()));
            } catch (IOException rejected) {
                failure = failure == null ? rejected : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void release(String pod, String key) throws IOException {
        var note = claimInfos.find(key);
        if (note == null || !note.isUsedBy(pod)) {
            return;
        }
        if (note.pods().size() > 1) {
            claimInfos.write(note.withoutPod(pod));
            return;
        }
        for (var driverState : note.parts()) {
            drivers.require(driverState.driver()).unprepare(note);
        }
        claimInfos.remove(note);
    }
}
