package dev.kaptan.standalone.run.component;

import dev.kaptan.agent.assembly.AgentContext;
import dev.kaptan.agent.assembly.NodeAgent;
import dev.kaptan.client.boot.PodTracers;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.connect.RestClientMetrics;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.MonotonicClock;
import dev.kaptan.standalone.config.JoinedNodeSettings;
import dev.kaptan.standalone.config.ServiceMetrics;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * The node agent of a joined host or of a network namespace, which reaches the API server over the
 * network.
 */
public record JoinedNodeAgent(NodeAgent agent, Cleanups stop) implements AutoCloseable {

    /**
     * Starts the agent. Closing it leaves the Pods running.
     *
     * @throws StartupException if it fails to start
     */
    public static JoinedNodeAgent start(JoinedNodeSettings settings, Path kubeconfig) {
        var stop = new Cleanups();
        try {
            return new JoinedNodeAgent(start(settings, kubeconfig, stop), stop);
        } catch (IOException | RuntimeException e) {
            stop.close();
            throw StartupException.of("node-agent", e);
        }
    }

    private static NodeAgent start(JoinedNodeSettings settings, Path kubeconfig, Cleanups stop)
            throws IOException {
        var identity = settings.agent().identity();
        var metrics = stop.own(new ServiceMetrics());
        var meters = metrics.meters();
        var client =
                stop.own(
                        KubernetesClientFactory.open(
                                new Credentials.Kubeconfig(kubeconfig),
                                identity.name(),
                                new RestClientMetrics(meters)));
        var events =
                stop.own(
                        new EventRecorder(
                                EventSink.over(client),
                                identity.eventSource(),
                                identity.host(),
                                InstantSource.system(),
                                meters));
        var informers = stop.own(new SharedInformers(client, events.skips()));
        var context =
                new AgentContext(
                        settings.agent(),
                        client,
                        informers,
                        stop.own(
                                new ControllerFactory(
                                        meters, new MonotonicClock(), identity.name())),
                        events,
                        meters,
                        meters.getPrometheusRegistry(),
                        PodTracers.of(settings.environment(), "kaptan-agent", stop),
                        null,
                        null,
                        null);
        return NodeAgent.startEmbedded(
                context, new StatusServlet(informers::unsynced, metrics::scrape), stop);
    }

    @Override
    public void close() {
        stop.close();
    }
}
