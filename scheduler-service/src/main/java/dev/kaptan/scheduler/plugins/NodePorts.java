package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.HostPort;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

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
    public @Nullable NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        return pod.demand().hostPorts().isEmpty() ? null : node -> fits(pod, node);
    }

    static FilterResult fits(PodInfo pod, NodeInfo node) {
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
