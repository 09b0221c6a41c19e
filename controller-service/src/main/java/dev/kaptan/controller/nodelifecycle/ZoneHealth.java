package dev.kaptan.controller.nodelifecycle;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.readiness.Readiness;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The number of ready and not-ready Nodes in a zone. */
record ZoneHealth(int ready, int notReady) {
    private static final ZoneHealth EMPTY = new ZoneHealth(0, 0);

    /** The zone states, with upstream's names. */
    enum ZoneState {
        NORMAL,
        PARTIAL_DISRUPTION,
        FULL_DISRUPTION
    }

    /** Counts the Nodes of each zone; Nodes without topology labels form one zone. */
    static Map<String, ZoneHealth> of(Collection<Node> nodes) {
        var zones = new HashMap<String, ZoneHealth>();
        for (var node : nodes) {
            zones.merge(
                    zone(node),
                    Readiness.isNodeReady(node) ? one(1, 0) : one(0, 1),
                    ZoneHealth::plus);
        }
        return zones;
    }

    private static ZoneHealth one(int ready, int notReady) {
        return new ZoneHealth(ready, notReady);
    }

    private ZoneHealth plus(ZoneHealth other) {
        return new ZoneHealth(ready + other.ready, notReady + other.notReady);
    }

    static String zone(Node node) {
        var given = node.getMetadata().getLabels();
        Map<String, String> labels = given == null ? Map.of() : given;
        return labels.getOrDefault("topology.kubernetes.io/region", "")
                + ":"
                + labels.getOrDefault("topology.kubernetes.io/zone", "");
    }

    /**
     * Returns whether no Node is ready, which suggests that the control plane itself is
     * partitioned.
     */
    static boolean allDown(Map<String, ZoneHealth> zones) {
        return zones.values().stream().allMatch(zone -> zone.ready == 0);
    }

    int size() {
        return ready + notReady;
    }

    ZoneState state(double threshold) {
        if (ready == 0 && notReady > 0) {
            return ZoneState.FULL_DISRUPTION;
        }
        return notReady > 2 && (double) notReady / size() >= threshold
                ? ZoneState.PARTIAL_DISRUPTION
                : ZoneState.NORMAL;
    }

    static ZoneHealth in(Map<String, ZoneHealth> zones, Node node) {
        return zones.getOrDefault(zone(node), EMPTY);
    }
}
