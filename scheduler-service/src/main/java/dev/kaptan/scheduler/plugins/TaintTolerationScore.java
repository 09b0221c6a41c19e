package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.framework.ScoreNormalization;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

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
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var feasible = CachedNode.of(nodes);
        long[] untolerated = new long[feasible.size()];
        for (int i = 0; i < untolerated.length; i++) {
            untolerated[i] = untolerated(pod, feasible.get(i));
        }
        return ScoreNormalization.lowestIsBest(untolerated);
    }

    private static long untolerated(CachedPod pod, CachedNode node) {
        long count = 0;
        for (Taint taint : node.description().taints()) {
            if (taint.effect().equals(Taint.PREFER_NO_SCHEDULE) && !pod.rules().tolerates(taint)) {
                count++;
            }
        }
        return count;
    }
}
