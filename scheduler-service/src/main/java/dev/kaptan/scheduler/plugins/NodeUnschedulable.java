package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.selector.Taint;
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

/**
 * Rejects cordoned Nodes unless the Pod tolerates the {@code node.kubernetes.io/unschedulable}
 * taint.
 */
public final class NodeUnschedulable implements FilterPlugin {

    private static final Taint CORDONED =
            new Taint("node.kubernetes.io/unschedulable", "", Taint.NO_SCHEDULE);
    private static final FilterResult REJECTED =
            FilterResult.unresolvable("node(s) were unschedulable");

    @Override
    public String name() {
        return "NodeUnschedulable";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return pod.rules().tolerates(CORDONED) ? null : node -> fits(CachedNode.of(node));
    }

    static FilterResult fits(CachedNode node) {
        return node.description().unschedulable() ? REJECTED : FilterResult.FEASIBLE;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_TAINTS_CHANGED);
    }
}
