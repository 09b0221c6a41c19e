package dev.kaptan.agent.node;

import io.fabric8.kubernetes.api.model.NodeCondition;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the kubelet's event for a changed node condition. Pure. */
final class NodeConditionEvents {

    /** By type and status, as upstream's setters in nodestatus name them. */
    private static final Map<String, String> REASONS =
            Map.of(
                    "MemoryPressure=False", "NodeHasSufficientMemory",
                    "MemoryPressure=True", "NodeHasInsufficientMemory",
                    "DiskPressure=False", "NodeHasNoDiskPressure",
                    "DiskPressure=True", "NodeHasDiskPressure",
                    "PIDPressure=False", "NodeHasSufficientPID",
                    "PIDPressure=True", "NodeHasInsufficientPID",
                    "Ready=True", "NodeReady",
                    "Ready=False", "NodeNotReady");

    private NodeConditionEvents() {}

    /** The event reasons of new conditions and of those with a changed status. */
    static List<String> between(List<NodeCondition> before, List<NodeCondition> after) {
        var old = before.stream().map(NodeConditionEvents::state).collect(Collectors.toSet());
        return after.stream()
                .map(NodeConditionEvents::state)
                .filter(state -> !old.contains(state) && REASONS.containsKey(state))
                .map(REASONS::get)
                .toList();
    }

    private static String state(NodeCondition condition) {
        return condition.getType() + "=" + condition.getStatus();
    }
}
