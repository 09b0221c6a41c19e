package dev.kaptan.junit.node;

import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Builds the Node objects of simulated nodes. */
final class SimulatedNodeObjectFactory {
    /** The node capacity, the same as in kwok. */
    private static final Map<String, Quantity> CAPACITY =
            Map.of(
                    "cpu", new Quantity("32"),
                    "memory", new Quantity("256Gi"),
                    "ephemeral-storage", new Quantity("1Ti"),
                    "pods", new Quantity("110"));

    private SimulatedNodeObjectFactory() {}

    static Node ready(String name, Instant now) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("kubernetes.io/hostname", name)
                .addToLabels("kubernetes.io/os", "linux")
                .addToLabels("kubernetes.io/arch", "amd64")
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withCapacity(CAPACITY)
                .withAllocatable(CAPACITY)
                .addNewAddress("127.0.0.1", "InternalIP")
                .addNewAddress(name, "Hostname")
                .withConditions(condition(true, now))
                .endStatus()
                .build();
    }

    /** Returns the Node with Ready set to True if it is alive, or else to Unknown. */
    static Node withReadiness(Node node, boolean alive, Instant now) {
        return new NodeBuilder(node)
                .editStatus()
                .withConditions(condition(alive, now))
                .endStatus()
                .build();
    }

    private static List<NodeCondition> condition(boolean alive, Instant now) {
        return List.of(
                new NodeConditionBuilder()
                        .withType("Ready")
                        .withStatus(alive ? "True" : "Unknown")
                        .withReason(alive ? "KubeletReady" : "NodeStatusUnknown")
                        .withMessage(
                                alive ? "simulated node" : "Kubelet stopped posting node status.")
                        .withLastHeartbeatTime(ApiTimestamps.seconds(now))
                        .withLastTransitionTime(ApiTimestamps.seconds(now))
                        .build());
    }
}
