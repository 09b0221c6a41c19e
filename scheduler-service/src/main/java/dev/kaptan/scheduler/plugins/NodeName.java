package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Restricts a Pod that sets {@code spec.nodeName} to that Node. */
public final class NodeName implements FilterPlugin {

    private static final FilterResult REJECTED =
            FilterResult.unresolvable("node(s) didn't match the requested node name");

    @Override
    public String name() {
        return "NodeName";
    }

    @Override
    public @Nullable NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        return pod.stage().nodeName() == null ? null : node -> fits(pod, node);
    }

    static FilterResult fits(PodInfo pod, NodeInfo node) {
        return node.name().equals(pod.stage().nodeName()) ? FilterResult.FEASIBLE : REJECTED;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of();
    }
}
