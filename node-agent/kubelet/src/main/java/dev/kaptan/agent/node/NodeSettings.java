package dev.kaptan.agent.node;

import java.util.List;
import java.util.Map;

/**
 * The configuration of the node.
 *
 * @param addresses the address at which clients reach the node in each IP family, the primary one
 *     first
 * @param agentAddress the listen address of the agent's API
 * @param kubeletPort the port of the agent's API
 * @param labels labels in addition to the well-known ones
 * @param maxPods the maximum number of Pods
 * @param nodesOnEngine the number of nodes among which the host's memory and disk are divided
 */
public record NodeSettings(
        String name,
        List<String> addresses,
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
