package dev.kaptan.agent.node;

import io.fabric8.kubernetes.api.model.NodeCondition;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Maps changed node conditions to the kubelet's event reasons. Has no side effects. */
final class NodeConditionEvents {

    /** Event reasons by condition type and status, as in upstream's nodestatus setters. */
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

    /** Returns the event reasons for new conditions and for those with a changed status. */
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
