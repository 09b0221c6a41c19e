package dev.kaptan.agent.assembly;

import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.config.AgentSettings;
import dev.kaptan.agent.network.SharedHostNetwork;
import dev.kaptan.client.boot.LocalApiServer;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;

/**
 * What the process gives a node agent.
 *
 * @param runtime replaces the engine that the settings name; the caller closes it
 * @param server the API server, if it runs in this process
 * @param host the network state shared with other agents in this process, if any
 */
public record AgentContext(
        AgentSettings settings,
        KubernetesClient client,
        SharedInformers informers,
        ControllerFactory controllers,
        EventRecorder events,
        MeterRegistry meters,
        PrometheusRegistry collectors,
        PodTracer tracer,
        @Nullable ContainerRuntime runtime,
        @Nullable LocalApiServer server,
        @Nullable SharedHostNetwork host) {

    AgentProperties properties() {
        return settings.agent();
    }

    InstantSource clock() {
        return InstantSource.system();
    }

    /** Selects only this node's Node object. */
    WatchedResource<Node> ownNode() {
        return WatchedResource.of(Node.class, "metadata.name=" + properties().nodeName());
    }

    WatchedResource<Pod> boundPods() {
        return WatchedResource.of(Pod.class, "spec.nodeName=" + properties().nodeName());
    }
}
