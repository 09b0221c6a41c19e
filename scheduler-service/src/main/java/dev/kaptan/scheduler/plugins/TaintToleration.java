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

/** Rejects Nodes with NoSchedule or NoExecute taints that the Pod does not tolerate. */
public final class TaintToleration implements FilterPlugin {

    @Override
    public String name() {
        return "TaintToleration";
    }

    @Override
    public NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        return node -> fits(pod, node);
    }

    static FilterResult fits(PodInfo pod, NodeInfo node) {
        for (Taint taint : node.description().taints()) {
            if (taint.preventsScheduling() && !pod.rules().tolerates(taint)) {
                return rejection(taint);
            }
        }
        return FilterResult.FEASIBLE;
    }

    /** Returns a rejection that names the taint, as upstream did until 1.34. */
    static FilterResult rejection(Taint taint) {
        return FilterResult.unresolvable(
                "node(s) had untolerated taint {" + taint.key() + ": " + taint.value() + "}");
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_TAINTS_CHANGED);
    }
}
