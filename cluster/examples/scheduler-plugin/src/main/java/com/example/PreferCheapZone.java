package com.example;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;

import java.util.List;

public class PreferCheapZone implements ScorePlugin {

    @Override
    public long[] score(PodInfo pod, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        return nodes.stream()
                .map(node -> node.labels().get("topology.kubernetes.io/zone"))
                .mapToLong(zone -> "cheap".equals(zone) ? MAX_SCORE : 0)
                .toArray();
    }

    /** Outweighs the built-in plugins, which spread Pods. */
    @Override
    public int weight() {
        return 10;
    }
}
