package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.volume.CsiVolumeId;
import dev.kaptan.scheduler.volume.CsiVolumeLimitLookup;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Set;

/**
 * Rejects Nodes where the Pod's volumes would exceed a CSI driver's attach limit, or that lack a
 * required driver.
 */
public final class NodeVolumeLimits implements FilterPlugin {

    private static final FilterResult FULL =
            FilterResult.rejected("node(s) exceed max volume count");

    private final CsiVolumeLimitLookup limits;

    public NodeVolumeLimits(CsiVolumeLimitLookup limits) {
        this.limits = limits;
    }

    @Override
    public String name() {
        return "NodeVolumeLimits";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var desired =
                pod.rules().claims().isEmpty() ? Set.<CsiVolumeId>of() : limits.volumesOf(pod);
        return desired.isEmpty() ? null : node -> fits(desired, CachedNode.of(node));
    }

    private FilterResult fits(Set<CsiVolumeId> desired, CachedNode node) {
        for (CsiVolumeId volume : desired) {
            if (limits.isMissing(volume.driver(), node.name())) {
                return FilterResult.rejected(
                        volume.driver() + " CSI driver is not installed on the node");
            }
        }
        var capacity = limits.limitsOn(node.name());
        if (desired.stream().noneMatch(volume -> capacity.containsKey(volume.driver()))) {
            return FilterResult.FEASIBLE;
        }
        var present = new HashSet<>(limits.attachedTo(node.name()));
        node.pods().stream()
                .filter(pod -> !pod.rules().claims().isEmpty())
                .forEach(pod -> present.addAll(limits.volumesOf(pod)));
        var more = new HashSet<>(desired);
        more.removeAll(present);
        boolean fits =
                more.stream()
                        .map(CsiVolumeId::driver)
                        .distinct()
                        .allMatch(driver ->
                                count(driver, present) + count(driver, more)
                                        <= capacity.getOrDefault(driver, Integer.MAX_VALUE));
        return fits ? FilterResult.FEASIBLE : FULL;
    }

    private static long count(String driver, Set<CsiVolumeId> volumes) {
        return volumes.stream().filter(volume -> volume.driver().equals(driver)).count();
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.STORAGE_CHANGED, ClusterEvent.POD_FREED);
    }
}
