package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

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
    public @Nullable NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        return pod.rules().tolerates(CORDONED) ? null : NodeUnschedulable::fits;
    }

    static FilterResult fits(NodeInfo node) {
        return node.description().unschedulable() ? REJECTED : FilterResult.FEASIBLE;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_TAINTS_CHANGED);
    }
}
