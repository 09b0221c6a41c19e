package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.ScoreNormalization;
import dev.kaptan.scheduler.framework.ScorePlugin;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.List;

/** Prefers Nodes with few PreferNoSchedule taints that the Pod does not tolerate. */
public final class TaintTolerationScore implements ScorePlugin {

    @Override
    public String name() {
        return "TaintToleration";
    }

    @Override
    public int weight() {
        return 3;
    }

    @Override
    public boolean appliesTo(PodInfo pod, ClusterSnapshot cluster) {
        return true;
    }

    @Override
    public long[] scoreNodes(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster) {
        long[] untolerated = new long[feasible.size()];
        for (int i = 0; i < untolerated.length; i++) {
            untolerated[i] = untolerated(pod, feasible.get(i));
        }
        return ScoreNormalization.lowestIsBest(untolerated);
    }

    private static long untolerated(PodInfo pod, NodeInfo node) {
        long count = 0;
        for (Taint taint : node.description().taints()) {
            if (taint.effect().equals(Taint.PREFER_NO_SCHEDULE) && !pod.rules().tolerates(taint)) {
                count++;
            }
        }
        return count;
    }
}
