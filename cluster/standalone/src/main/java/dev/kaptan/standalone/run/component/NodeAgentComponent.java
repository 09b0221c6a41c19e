package dev.kaptan.standalone.run.component;

import dev.kaptan.agent.assembly.AgentContext;
import dev.kaptan.agent.assembly.NodeAgent;
import dev.kaptan.agent.network.SharedHostNetwork;
import dev.kaptan.client.boot.LocalApiServer;
import dev.kaptan.client.boot.PodTracers;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.config.ServiceMetrics;
import dev.kaptan.standalone.config.ServiceSettings;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** The agent of one node in a standalone cluster. */
final class NodeAgentComponent implements Component {

    /**
     * What the agents of a host share.
     *
     * @param runtime replaces the engine of the settings
     * @param host the network state of the host; null if no service proxy runs
     */
    record Shared(
            ServiceSettings settings,
            ComponentClients clients,
            InProcessGateway gateway,
            @Nullable ContainerRuntime runtime,
            @Nullable SharedHostNetwork host) {}

    private final Shared shared;
    private final int index;
    private final String node;
    private volatile @Nullable NodeAgent agent;

    NodeAgentComponent(Shared shared, int index) {
        this.shared = shared;
        this.index = index;
        this.node = shared.settings().options().nodeNames().get(index);
    }

    @Override
    public String name() {
        return "node-agent " + node;
    }

    @Override
    public Status start(Cleanups stop) throws IOException {
        var settings = shared.settings().agent(index, index == 0 && shared.host() != null);
        var metrics = stop.own(new ServiceMetrics());
        var connection = shared.clients().connect(settings.identity(), metrics.meters(), stop);
        var informers = stop.own(connection.newInformers());
        var context =
                new AgentContext(
                        settings,
                        connection.client(),
                        informers,
                        connection.queues(),
                        connection.events(),
                        metrics.meters(),
                        metrics.meters().getPrometheusRegistry(),
                        PodTracers.of(shared.settings().environment(), "kaptan-agent", stop),
                        shared.runtime(),
                        new LocalApiServer(shared.gateway(), connection.caches()),
                        shared.host());
        var started =
                NodeAgent.startEmbedded(
                        context, new StatusServlet(informers::unsynced, metrics::scrape), stop);
        shared.gateway().endpoints().addNode(node, started.endpoint(), started::connect);
        agent = started;
        return Status.READY;
    }

    /** Returns the agent, or null if it has not started. */
    @Nullable NodeAgent agent() {
        return agent;
    }
}
