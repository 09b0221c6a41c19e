package dev.kaptan.agent.node;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.runtime.RuntimeInfo;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes the Node and Lease of a simulated node, when its caller says so. */
public final class SimulatedNodeReporter {

    private static final long DISK_BYTES = 1L << 40;

    private final KubernetesClient client;
    private final String name;
    private final InstantSource clock;
    private final NodeObjectFactory factory;
    private final NodeLeaseRenewer lease;
    private final ObservedNode observed;

    public SimulatedNodeReporter(
            KubernetesClient client,
            NodeSettings settings,
            RuntimeInfo runtime,
            InstantSource clock) {
        this.client = client;
        this.name = settings.name();
        this.clock = clock;
        factory = new NodeObjectFactory(settings);
        lease = new NodeLeaseRenewer(client, clock);
        observed =
                new ObservedNode(
                        runtime, null, List.of(), DISK_BYTES, Map.of(), Set.of(), "", "", null);
    }

    /**
     * Creates the Node as Ready.
     *
     * @param podCidr null to let the controller manager assign it
     */
    public void register(@Nullable String podCidr) {
        var node = factory.initialNode(observed, clock.instant());
        if (podCidr != null) {
            node.getSpec().setPodCIDR(podCidr);
            node.getSpec().setPodCIDRs(List.of(podCidr));
        }
        client.resource(node).create();
    }

    public void sendHeartbeat(Node node) {
        lease.sendHeartbeat(node);
    }

    public void reportReady() {
        client.nodes()
                .withName(name)
                .editStatus(node ->
                        new NodeBuilder(node)
                                .editStatus()
                                .withConditions(
                                        NodeConditionGenerator.of(
                                                observed,
                                                node.getStatus().getConditions(),
                                                clock.instant()))
                                .endStatus()
                                .build());
    }

    /** Sets all conditions to Unknown, as the node controller does when heartbeats stop. */
    public void reportUnreachable() {
        client.nodes()
                .withName(name)
                .editStatus(node -> {
                    var copy = new NodeBuilder(node).build();
                    for (var condition : copy.getStatus().getConditions()) {
                        condition.setStatus("Unknown");
                        condition.setReason("NodeStatusUnknown");
                        condition.setMessage("Kubelet stopped posting node status.");
                        condition.setLastTransitionTime(ApiTimestamps.seconds(clock.instant()));
                    }
                    return copy;
                });
    }
}
