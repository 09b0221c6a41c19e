package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.volume.VolumeLookup;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Allows only one Pod at a time to use a {@code ReadWriteOncePod} claim. */
public final class VolumeRestrictions implements FilterPlugin {

    private static final FilterResult TAKEN =
            FilterResult.rejected(
                    "node(s) unavailable due to PersistentVolumeClaim with"
                            + " ReadWriteOncePod access mode already in-use by another pod");

    private final VolumeLookup volumes;

    public VolumeRestrictions(VolumeLookup volumes) {
        this.volumes = volumes;
    }

    @Override
    public String name() {
        return "VolumeRestrictions";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        if (pod.rules().claims().isEmpty()) {
            return null;
        }
        Set<String> exclusive = volumes.exclusiveClaims(pod);
        return exclusive.isEmpty() || !isTaken(exclusive, pod, cluster.nodes())
                ? null
                : node -> TAKEN;
    }

    private static boolean isTaken(Set<String> claims, CachedPod pod, NodeTable nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            for (CachedPod other : nodes.get(i).pods()) {
                if (!other.uid().equals(pod.uid())
                        && other.id().namespace().equals(pod.id().namespace())
                        && other.rules().claims().stream()
                                .anyMatch(use -> claims.contains(use.name()))) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.POD_FREED);
    }
}
