package dev.kaptan.standalone.run.component;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.simulated.SimulationContext;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.Telemetry;
import dev.kaptan.cluster.memory.SimulatedKubeletApi;
import dev.kaptan.gateway.node.LocalEndpoints;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.standalone.config.ClusterOptions;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.Status;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/**
 * Simulates the Nodes that have no agent: those beyond the fiftieth, and those that a user has
 * described (ADR 128). They share one client, and send no heartbeats.
 */
final class AgentlessNodesComponent implements Component {

    static final String NAME = "simulated-nodes";

    private static final ComponentIdentity IDENTITY = new ComponentIdentity(NAME, "kubelet", "");

    private static final Logger LOG = LoggerFactory.getLogger(AgentlessNodesComponent.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /**
     * After a restart, all Pods sync at once, and their writes would time out in the store's queue.
     */
    private static final int PARALLEL_SYNCS = 32;

    private final ClusterOptions options;
    private final ComponentClients clients;
    private final LocalEndpoints endpoints;
    private final Clock clock;

    AgentlessNodesComponent(
            ClusterOptions options,
            ComponentClients clients,
            LocalEndpoints endpoints,
            Clock clock) {
        this.options = options;
        this.clients = clients;
        this.endpoints = endpoints;
        this.clock = clock;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Status start(Cleanups stop) {
        var connection = clients.connect(IDENTITY, Telemetry.none().meters(), stop);
        var informers = connection.newInformers();
        var client = connection.client();
        var context =
                new SimulationContext(
                        client,
                        connection.events(),
                        PodScript.NONE,
                        clock,
                        connection.queues().delayer(),
                        new Semaphore(PARALLEL_SYNCS));
        var agents = options.nodeNames().subList(0, options.agents());
        var further = options.agentlessNodeNames();
        var nodes =
                stop.own(
                        new SimulatedNodes(
                                further,
                                Map.of(),
                                options.services().family(),
                                informers,
                                context));
        stop.add(informers);
        endpoints.simulate(
                nodes::simulates, new SimulatedKubeletApi(() -> nodes, PodScript.NONE, clock));
        nodes.runPods();
        nodes.adoptDescribedNodes(name ->
                agents.contains(name)
                        || client.leases().inNamespace("kube-node-lease").withName(name).get()
                                != null);
        informers.start();
        if (!further.isEmpty()) {
            stop.add(
                    BlockingIoThreads.builder()
                                    .name("node-registration")
                                    .start(() -> register(nodes, informers.of(Node.class)))
                            ::interrupt);
        }
        return Status.READY;
    }

    /** Retries, because a cause such as a broken webhook can only be fixed in a running cluster. */
    private void register(SimulatedNodes nodes, Informer<Node> existing) {
        try {
            while (!existing.awaitSync(RETRY_DELAY) || !tryRegister(nodes, existing.store())) {
                Thread.sleep(RETRY_DELAY);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** A node proposes the Pod CIDR of its number, which saves the controller manager a write. */
    private boolean tryRegister(SimulatedNodes nodes, Store<Node> existing) {
        boolean proposes = hasNumberedPodCidrs(existing.list());
        try {
            nodes.register(index -> proposes ? podCidrs(options.agents() + index) : List.of());
            return true;
        } catch (KubernetesClientException e) {
            LOG.warn("Failed to register a simulated node: {}", e.getMessage());
            return false;
        }
    }

    private List<String> podCidrs(int index) {
        return SimulatedNodes.podCidrs(options.podCidrPool(), options.services().family(), index);
    }

    /**
     * Otherwise the controller manager, which takes the first free CIDR, might take a proposed one.
     */
    private boolean hasNumberedPodCidrs(Collection<Node> existing) {
        var names = options.nodeNames();
        var allowed = new HashMap<String, List<List<String>>>();
        var ofAgents = IntStream.range(0, options.agents()).mapToObj(this::podCidrs).toList();
        for (int i = 0; i < names.size(); i++) {
            allowed.put(names.get(i), i < options.agents() ? ofAgents : List.of(podCidrs(i)));
        }
        var agents = names.subList(0, options.agents());
        return existing.stream()
                .allMatch(node -> {
                    var name = node.getMetadata().getName();
                    var cidrs = node.getSpec().getPodCIDRs();
                    return cidrs.isEmpty()
                            ? agents.contains(name)
                            : allowed.getOrDefault(name, List.of()).contains(cidrs);
                });
    }
}
