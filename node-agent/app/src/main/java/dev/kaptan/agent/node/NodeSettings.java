package dev.kaptan.agent.node;

import java.util.Map;

/**
 * The configuration of the node.
 *
 * @param address the address at which clients reach the node
 * @param agentAddress the listen address of the agent's API
 * @param kubeletPort the port of the agent's API
 * @param labels labels in addition to the well-known ones
 * @param maxPods the maximum number of Pods
 * @param nodesOnEngine the number of nodes among which the host's resources are divided
 */
public record NodeSettings(
        String name,
        String address,
        String agentAddress,
        int kubeletPort,
        Map<String, String> labels,
        int maxPods,
        int nodesOnEngine,
        NodeReservation reservation) {

    public NodeSettings {
        labels = Map.copyOf(labels);
    }
}
