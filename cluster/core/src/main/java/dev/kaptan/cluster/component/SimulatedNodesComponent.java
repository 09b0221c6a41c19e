package dev.kaptan.cluster.component;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.simulated.SimulationContext;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.service.Cleanups;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Registers the Nodes {@code node-1} to {@code node-N}, and simulates their Pods (ADR 128). */
public final class SimulatedNodesComponent implements Component {

    public static final String NAME = "kubelet";

    private static final ComponentIdentity IDENTITY = new ComponentIdentity(NAME, NAME, "");

    private final ComponentClients clients;
    private final Clock clock;
    private final List<String> names;
    private final ClusterIpFamily family;
    private final @Nullable PodScript script;
    private volatile @Nullable SimulatedNodes running;

    /**
     * @param script what the containers do; null leaves the Pods that are bound to the Nodes
     *     pending
     */
    public SimulatedNodesComponent(
            ComponentClients clients,
            Clock clock,
            List<String> names,
            ClusterIpFamily family,
            @Nullable PodScript script) {
        this.family = family;
        this.clients = clients;
        this.clock = clock;
        this.names = List.copyOf(names);
        this.script = script;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Status start(Cleanups stop) {
        var connection = clients.connect(IDENTITY, Telemetry.none().meters(), stop);
        var informers = connection.newInformers();
        var context =
                new SimulationContext(
                        connection.client(),
                        connection.events(),
                        Objects.requireNonNullElse(script, PodScript.NONE),
                        clock,
                        connection.queues().delayer());
        var nodes = stop.own(new SimulatedNodes(names, Map.of(), family, informers, context));
        stop.add(informers);
        deleteSurplusNodes(connection.client());
        nodes.register(index ->
                SimulatedNodes.podCidrs(SimulatedNodes.podRange(names.size()), family, index));
        if (script != null) {
            nodes.runPods();
            nodes.adoptDescribedNodes(name -> false);
        }

        informers.start();
        running = nodes;
        stop.add(() -> running = null);
        return connection.status(NAME, informers, nodes::isIdle);
    }

    /** An earlier run on the same store may have had more, whose Pods would never be replaced. */
    private void deleteSurplusNodes(KubernetesClient client) {
        for (var node : client.nodes().list().getItems()) {
            var name = node.getMetadata().getName();
            var info = node.getStatus() == null ? null : node.getStatus().getNodeInfo();
            if (name.matches("node-\\d+")
                    && !names.contains(name)
                    && !node.getMetadata().getLabels().containsKey(SimulatedNodes.LABEL)
                    && info != null
                    && String.valueOf(info.getContainerRuntimeVersion()).startsWith("simulated:")) {
                client.resource(node).delete();
            }
        }
    }

    /** Returns the nodes, or null if they have not started. */
    public @Nullable SimulatedNodes nodes() {
        return running;
    }
}
