package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.HostPort;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Rejects Nodes where a requested host port is already in use. */
public final class NodePorts implements FilterPlugin {

    private static final FilterResult REJECTED =
            FilterResult.rejected("node(s) didn't have free ports for the requested pod ports");

    @Override
    public String name() {
        return "NodePorts";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return pod.demand().hostPorts().isEmpty() ? null : node -> fits(pod, CachedNode.of(node));
    }

    static FilterResult fits(CachedPod pod, CachedNode node) {
        for (HostPort desired : pod.demand().hostPorts()) {
            for (HostPort taken : node.hostPorts()) {
                if (desired.conflictsWith(taken)) {
                    return REJECTED;
                }
            }
        }
        return FilterResult.FEASIBLE;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.POD_FREED);
    }
}
