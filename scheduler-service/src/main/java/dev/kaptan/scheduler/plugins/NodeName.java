package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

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
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return pod.stage().nodeName() == null ? null : node -> fits(pod, CachedNode.of(node));
    }

    static FilterResult fits(CachedPod pod, CachedNode node) {
        return node.name().equals(pod.stage().nodeName()) ? FilterResult.FEASIBLE : REJECTED;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of();
    }
}
