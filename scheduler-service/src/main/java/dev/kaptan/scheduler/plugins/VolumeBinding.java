package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.volume.VolumeLookup;
import dev.kaptan.scheduler.volume.VolumeRequirements;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Filters for Nodes where the Pod's PersistentVolumes are accessible or can be provisioned. */
public final class VolumeBinding implements FilterPlugin {

    private static final FilterResult NODE_CONFLICT =
            FilterResult.unresolvable("node(s) didn't match PersistentVolume's node affinity");
    private static final FilterResult NO_VOLUME =
            FilterResult.unresolvable("node(s) didn't find available persistent volumes to bind");
    private static final FilterResult NO_SPACE =
            FilterResult.unresolvable("node(s) did not have enough free storage");
    private static final FilterResult OTHER_ZONE =
            FilterResult.unresolvable("node(s) had no available volume zone");

    private final VolumeLookup volumes;

    public VolumeBinding(VolumeLookup volumes) {
        this.volumes = volumes;
    }

    @Override
    public String name() {
        return "VolumeBinding";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        if (pod.rules().claims().isEmpty()) {
            return null;
        }
        var requirements = volumes.of(pod);
        return requirements.rejection() == null
                ? node -> fits(requirements, CachedNode.of(node).description())
                : new NodePredicate.RejectAll(requirements.rejection());
    }

    private static FilterResult fits(VolumeRequirements requirements, NodeDescription node) {
        if (!requirements.isAccessibleFrom(node)) {
            return NODE_CONFLICT;
        }
        var choices = requirements.choose(node);
        if (choices == null) {
            return NO_VOLUME;
        }
        if (!VolumeRequirements.hasCapacity(choices, node)) {
            return NO_SPACE;
        }
        return requirements.inZoneOf(node) ? FilterResult.FEASIBLE : OTHER_ZONE;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.STORAGE_CHANGED, ClusterEvent.NODE_LABELS_CHANGED);
    }
}
