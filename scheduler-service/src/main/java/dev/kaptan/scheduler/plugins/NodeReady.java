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

import java.util.Set;

/**
 * Rejects Nodes that are not ready, without waiting for the node lifecycle controller to taint
 * them. Tolerations for those taints also apply here.
 */
public final class NodeReady implements FilterPlugin {

    private static final Taint NOT_READY =
            new Taint("node.kubernetes.io/not-ready", "", Taint.NO_SCHEDULE);
    private static final Taint UNREACHABLE =
            new Taint("node.kubernetes.io/unreachable", "", Taint.NO_SCHEDULE);

    @Override
    public String name() {
        return "NodeReady";
    }

    @Override
    public NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return node -> fits(pod, CachedNode.of(node));
    }

    static FilterResult fits(CachedPod pod, CachedNode node) {
        return switch (node.description().readiness()) {
            case READY -> FilterResult.FEASIBLE;
            case NOT_READY -> checkTaint(pod, NOT_READY);
            case UNKNOWN -> checkTaint(pod, UNREACHABLE);
        };
    }

    private static FilterResult checkTaint(CachedPod pod, Taint taint) {
        return pod.rules().tolerates(taint)
                ? FilterResult.FEASIBLE
                : TaintToleration.rejection(taint);
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_TAINTS_CHANGED);
    }
}
