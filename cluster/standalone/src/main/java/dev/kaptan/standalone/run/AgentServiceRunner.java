package dev.kaptan.standalone.run;

import dev.kaptan.agent.AgentApplication;
import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.ports.PortPublisher;
import dev.kaptan.standalone.supervisor.ClusterStopper;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the node agent as a Spring Boot service, together with the embedded engine.
 *
 * @param publisherKubeconfig the credentials with which to publish the ports of Services, if any
 */
public record AgentServiceRunner(@Nullable Path publisherKubeconfig, List<String> properties) {

    /** Blocks until the process is signalled to stop, and then stops the Pods. */
    public void run() throws IOException, InterruptedException {
        var stop = new StopSignal();
        stop.extendTimeout(ClusterStopper.TIMEOUT_WITH_PODS);
        stop.installShutdownHook();
        try (var agent = AgentApplication.start(properties.toArray(String[]::new));
                var _ = startEngine(agent.getBean(AgentProperties.class));
                var _ = publishPorts(agent.getBean(KubernetesClient.class).getMasterUrl());
                var _ = HeapShrinker.start()) {
            stop.await();
            stopPods(agent.getBean(AgentProperties.class));
        } finally {
            stop.markStopped();
        }
    }

    private static NodeEngine.Embedded engine(AgentProperties agent) {
        var directory = agent.engineDir();
        if (directory == null) {
            throw new UserException("kaptan.agent.engine-dir is required");
        }
        return new NodeEngine.Embedded(
                directory, PodCidrs.parse(agent.clusterCidr()).requireIpv4());
    }

    private static ContainerEngineStarter startEngine(AgentProperties agent)
            throws IOException, InterruptedException {
        var engine = engine(agent);
        return ContainerEngineStarter.of(
                engine.directory().resolveSibling(""),
                engine,
                List.of(agent.nodeName()),
                ClusterConfig.DEFAULTS);
    }

    /** They would be killed with the agent's container. The agent serves their DNS meanwhile. */
    private static void stopPods(AgentProperties agent) throws IOException {
        var engine = engine(agent);
        if (engine.mayBeRunning()) {
            var node =
                    new StoppedNodeCleaner(engine.directory().resolveSibling(""), agent.nodeName());
            StoppedNodeCleaner.stopServedPods(engine, List.of(node));
        }
    }

    /** The administrator's kubeconfig has the host's address of the server, not the agent's. */
    private @Nullable PortPublisher publishPorts(URL server) {
        var engine = NodeContainerEnvironment.publishingEngine();
        if (engine == null || publisherKubeconfig == null) {
            return null;
        }
        var credentials = new Credentials.Kubeconfig(publisherKubeconfig, server.toString());
        var client = KubernetesClientFactory.open(credentials, "port-publisher");
        return PortPublisher.throughEngine(
                client, engine, true, ServiceNetwork.DEFAULT.loadBalancerRange());
    }
}
