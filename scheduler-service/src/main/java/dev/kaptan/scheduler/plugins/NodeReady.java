package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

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
    public NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        return node -> fits(pod, node);
    }

    static FilterResult fits(PodInfo pod, NodeInfo node) {
        return switch (node.description().readiness()) {
            case READY -> FilterResult.FEASIBLE;
            case NOT_READY -> checkTaint(pod, NOT_READY);
            case UNKNOWN -> checkTaint(pod, UNREACHABLE);
        };
    }

    private static FilterResult checkTaint(PodInfo pod, Taint taint) {
        return pod.rules().tolerates(taint)
                ? FilterResult.FEASIBLE
                : TaintToleration.rejection(taint);
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_TAINTS_CHANGED);
    }
}
