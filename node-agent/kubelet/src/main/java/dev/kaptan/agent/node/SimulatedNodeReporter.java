package dev.kaptan.agent.node;

import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.runtime.RuntimeInfo;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.net.HttpURLConnection;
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
        factory = new NodeObjectFactory(settings, new ServerRelease(client)::minor, false);
        lease = new NodeLeaseRenewer(client, clock);
        observed =
                new ObservedNode(
                        runtime, null, List.of(), DISK_BYTES, Map.of(), Set.of(), "", "", null);
    }

    /**
     * Creates the Node as Ready, or reports an existing one as Ready.
     *
     * @param podCidrs empty to let the controller manager assign them
     * @return the stored Node
     */
    public Node register(List<String> podCidrs) {
        var node = factory.initialNode(observed, clock.instant());
        if (!podCidrs.isEmpty()) {
            node.getSpec().setPodCIDR(podCidrs.getFirst());
            node.getSpec().setPodCIDRs(podCidrs);
        }
        try {
            return client.resource(node).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            return patchConditions(readyConditions());
        }
    }

    /** Reports an existing Node as Ready, and adds the labels and resources that it lacks. */
    public void adopt(Node described) {
        var node = factory.initialNode(observed, clock.instant());
        node.getMetadata().getLabels().putAll(described.getMetadata().getLabels());
        var status = node.getStatus();
        if (described.getStatus() != null) {
            status.getCapacity().putAll(described.getStatus().getCapacity());
            status.getAllocatable().putAll(described.getStatus().getCapacity());
            status.getAllocatable().putAll(described.getStatus().getAllocatable());
        }
        var patch =
                client.getKubernetesSerialization()
                        .asJson(
                                Map.of(
                                        "metadata",
                                        Map.of("labels", node.getMetadata().getLabels()),
                                        "status",
                                        status));
        client.nodes()
                .withName(name)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    public void sendHeartbeat(Node node) {
        lease.sendHeartbeat(node);
    }

    public void reportReady() {
        patchConditions(readyConditions());
    }

    /** Sets all conditions to Unknown, as the node controller does when heartbeats stop. */
    public void reportUnreachable() {
        var conditions = readyConditions();
        for (var condition : conditions) {
            condition.setStatus("Unknown");
            condition.setReason("NodeStatusUnknown");
            condition.setMessage("Kubelet stopped posting node status.");
        }
        patchConditions(conditions);
    }

    private List<NodeCondition> readyConditions() {
        return NodeConditionGenerator.of(observed, List.of(), clock.instant());
    }

    /** Sends no resourceVersion, because the node controller updates the Node at the same time. */
    private Node patchConditions(List<NodeCondition> conditions) {
        var patch =
                client.getKubernetesSerialization()
                        .asJson(Map.of("status", Map.of("conditions", conditions)));
        return client.nodes()
                .withName(name)
                .subresource("status")
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch);
    }
}
