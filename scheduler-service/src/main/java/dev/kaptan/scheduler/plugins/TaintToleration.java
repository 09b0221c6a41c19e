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

/** Rejects Nodes with NoSchedule or NoExecute taints that the Pod does not tolerate. */
public final class TaintToleration implements FilterPlugin {

    @Override
    public String name() {
        return "TaintToleration";
    }

    @Override
    public NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return node -> fits(pod, CachedNode.of(node));
    }

    static FilterResult fits(CachedPod pod, CachedNode node) {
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
