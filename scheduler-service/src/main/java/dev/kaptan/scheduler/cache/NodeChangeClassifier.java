package dev.kaptan.scheduler.cache;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.model.NodeDescription;

import java.util.EnumSet;
import java.util.Set;

/** Derives cluster events from a Node update. Heartbeats produce no events. */
final class NodeChangeClassifier {

    private NodeChangeClassifier() {}

    static Set<ClusterEvent> between(NodeDescription before, NodeDescription after) {
        var events = EnumSet.noneOf(ClusterEvent.class);
        if (!before.allocatable().equals(after.allocatable())
                || before.maxPods() != after.maxPods()) {
            events.add(ClusterEvent.NODE_ALLOCATABLE_CHANGED);
        }
        if (!before.labels().equals(after.labels())) {
            events.add(ClusterEvent.NODE_LABELS_CHANGED);
        }
        if (!before.taints().equals(after.taints())
                || before.unschedulable() != after.unschedulable()
                || before.readiness() != after.readiness()) {
            events.add(ClusterEvent.NODE_TAINTS_CHANGED);
        }
        if (!before.declaredFeatures().equals(after.declaredFeatures())) {
            events.add(ClusterEvent.NODE_FEATURES_CHANGED);
        }
        return events;
    }
}
