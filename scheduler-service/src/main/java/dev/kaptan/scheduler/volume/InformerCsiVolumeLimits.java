package dev.kaptan.scheduler.volume;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.scheduler.model.CachedPod;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Resolves attach limits from the informer caches of CSINodes, VolumeAttachments and claims. */
public final class InformerCsiVolumeLimits implements CsiVolumeLimitLookup {
    private static final String NODE = "node";

    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final Store<StorageClass> classes;
    private final Store<CSINode> nodes;
    private final Store<CSIDriver> drivers;
    private final Store<VolumeAttachment> attachments;

    /** Registers the required informers. Call this before the informers start. */
    public InformerCsiVolumeLimits(SharedInformers informers) {
        claims = informers.of(PersistentVolumeClaim.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        classes = informers.of(StorageClass.class).store();
        nodes = informers.of(CSINode.class).store();
        drivers = informers.of(CSIDriver.class).store();
        attachments =
                informers
                        .of(VolumeAttachment.class)
                        .index(
                                new CacheIndex<>(
                                        NODE, each -> List.of(each.getSpec().getNodeName())))
                        .store();
    }

    @Override
    public Set<CsiVolumeId> volumesOf(CachedPod pod) {
        var found = new HashSet<CsiVolumeId>();
        for (var use : pod.rules().claims()) {
            var claim = claims.get(pod.id().namespace(), use.name());
            var volume = claim == null ? null : volume(claim);
            if (volume != null) {
                found.add(volume);
            }
        }
        return found;
    }

    private @Nullable CsiVolumeId volume(PersistentVolumeClaim claim) {
        var name = claim.getSpec().getVolumeName();
        var volume = name == null || name.isEmpty() ? null : volumes.get(null, name);
        return volume == null ? unprovisionedVolume(claim) : volume(volume);
    }

    private static @Nullable CsiVolumeId volume(PersistentVolume volume) {
        var source = volume.getSpec().getCsi();
        return source == null
                ? null
                : new CsiVolumeId(source.getDriver(), source.getVolumeHandle());
    }

    private @Nullable CsiVolumeId unprovisionedVolume(PersistentVolumeClaim claim) {
        var name = StorageClasses.of(claim);
        var storageClass = name == null || name.isEmpty() ? null : classes.get(null, name);
        return storageClass == null
                ? null
                : new CsiVolumeId(
                        storageClass.getProvisioner(), "claim " + claim.getMetadata().getUid());
    }

    @Override
    public Set<CsiVolumeId> attachedTo(String node) {
        var found = new HashSet<CsiVolumeId>();
        for (var attachment : attachments.byIndex(NODE, node)) {
            var name = attachment.getSpec().getSource().getPersistentVolumeName();
            var volume = name == null ? null : volumes.get(null, name);
            var known = volume == null ? null : volume(volume);
            if (known != null) {
                found.add(known);
            }
        }
        return found;
    }

    @Override
    public boolean isMissing(String driver, String node) {
        var declared = drivers.get(null, driver);
        if (declared == null
                || !Boolean.TRUE.equals(declared.getSpec().getPreventPodSchedulingIfMissing())) {
            return false;
        }
        var installed = nodes.get(null, node);
        return installed == null
                || installed.getSpec().getDrivers().stream()
                        .noneMatch(each -> each.getName().equals(driver));
    }

    @Override
    public Map<String, Integer> limitsOn(String node) {
        var found = nodes.get(null, node);
        var limits = new HashMap<String, Integer>();
        if (found != null) {
            for (var driver : found.getSpec().getDrivers()) {
                var capacity = driver.getAllocatable();
                if (capacity != null && capacity.getCount() != null) {
                    limits.put(driver.getName(), capacity.getCount());
                }
            }
        }
        return limits;
    }
}
