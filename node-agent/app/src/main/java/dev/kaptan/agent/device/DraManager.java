package dev.kaptan.agent.device;

import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.device.ClaimInfo.DriverState;
import dev.kaptan.agent.plugin.DriverException;
import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.ContainerSpec;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;

/**
 * The devices of this node's Pods. A driver is only asked for what is noted on disk already, so
 * that after a crash of agent or driver everything is finished or undone. A driver that hangs holds
 * up the Pods of its own claims alone.
 */
public final class DraManager {
    private final ClaimInfoCache notes;
    private final DraPluginLookup drivers;
    private final DeviceApi api;
    private final CdiDeviceInjector cdi;
    private final String boot;
    private final KeyedMutex turns = new KeyedMutex();

    /**
     * @param directory for the notes
     * @param boot names the machine's boot: what drivers made ready does not outlive it
     */
    public DraManager(
            Path directory, DraPluginLookup drivers, DeviceApi api, CdiDeviceInjector cdi, String boot) {
        this.notes = new ClaimInfoCache(directory);
        this.drivers = drivers;
        this.api = api;
        this.cdi = cdi;
        this.boot = boot;
    }

    /**
     * Has the devices of all claims of a Pod made ready, unless they are. Nothing is asked of any
     * driver before all claims may be used, so that a Pod that never may can go at once.
     *
     * @throws IOException saying what is wrong with a claim, or what a driver refused
     */
    public void prepare(Pod pod) throws IOException {
        var uid = PodAccessors.uid(pod);
        var missing = new ArrayList<ClaimInfo>();
        for (var use : PodClaimReference.of(pod)) {
            var known = notes.find(key(pod, use));
            if (known == null || !known.isReady(boot) || !known.isUsedBy(uid)) {
                missing.add(checked(pod, use));
            }
        }
        for (var note : missing) {
            turns.take(note.key(), () -> prepare(uid, note));
        }
    }

    private static String key(Pod pod, PodClaimReference use) {
        return ClaimInfo.key(pod.getMetadata().getNamespace(), use.claim());
    }

    private ClaimInfo checked(Pod pod, PodClaimReference use) throws IOException {
        var claim = api.claim(pod.getMetadata().getNamespace(), use.claim());
        if (claim == null) {
            throw DriverException.of(
                    "fetch ResourceClaim %s: resourceclaims.resource.k8s.io \"%s\" not found"
                            .formatted(use.claim(), use.claim()));
        }
        var note = ResourceClaimValidator.of(pod, use, claim);
        for (var part : note.parts()) {
            var registered = drivers.require(part.driver());
        }
        return note;
    }

    private void prepare(String pod, ClaimInfo fresh) throws IOException {
        var before = notes.find(fresh.key());
        requireSame(fresh, before);
        var note = (before == null ? fresh : before).usedBy(pod);
        notes.write(note);
        if (note.isReady(boot)) {
            return;
        }
        var ready = new ArrayList<DriverState>();
        for (var part : note.parts()) {
            ready.add(new DriverState(part.driver(), drivers.require(part.driver()).prepare(note)));
        }
        notes.write(note.ready(ready, boot));
    }

    /** The devices of a Pod that was deleted by force may still be ready. */
    private static void requireSame(ClaimInfo fresh, @Nullable ClaimInfo before)
            throws DriverException {
        if (before != null && !before.uid().equals(fresh.uid())) {
            throw DriverException.of(
                    "old ResourceClaim with same name %s and different UID %s still exists (previous pod force-deleted?!)"
                            .formatted(fresh.name(), before.uid()));
        }
        if (before != null && !before.allocation().equals(fresh.allocation())) {
            throw DriverException.of(
                    "ResourceClaim %s had other devices before, which are still in use"
                            .formatted(fresh.name()));
        }
    }

    /**
     * Adds the devices that a container of a prepared Pod gets.
     * @throws PodConfigException for a device that it cannot get here
     */
    public ContainerSpec addTo(ContainerSpec spec, Pod pod, PodContainer container) {
        var names = new ArrayList<String>();
        try {
            for (var use : PodClaimReference.of(pod)) {
                var note = notes.find(key(pod, use));
                for (var request : use.requests(pod, container.spec())) {
                    if (note == null) {
                        throw PodConfigException.of(
                                "unable to get information for ResourceClaim " + use.claim());
                    }
                    names.addAll(note.devices(request));
                }
            }
        } catch (DriverException notMade) {
            throw PodConfigException.of(String.valueOf(notMade.getMessage()));
        }
        return cdi.add(spec, names);
    }

    /**
     * Has everything undone that was done for a Pod, whose containers have ended. Idempotent.
     *
     * @throws IOException for the first claim whose driver did not; the others are undone
     */
    public void release(String pod) throws IOException {
        @Nullable IOException failure = null;
        for (var note : notes.of(pod)) {
            try {
                turns.take(note.key(), () -> release(pod, note.key()));
            } catch (IOException refused) {
                failure = failure == null ? refused : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void release(String pod, String key) throws IOException {
        var note = notes.find(key);
        if (note == null || !note.isUsedBy(pod)) {
            return;
        }
        if (note.pods().size() > 1) {
            notes.write(note.notUsedBy(pod));
            return;
        }
        for (var part : note.parts()) {
            drivers.require(part.driver()).unprepare(note);
        }
        notes.remove(note);
    }
}
