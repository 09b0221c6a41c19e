package dev.kaptan.agent.spring;

import dev.kaptan.agent.assembly.AgentContext;
import dev.kaptan.agent.assembly.NodeAgent;
import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.config.AgentSettings;
import dev.kaptan.agent.config.CdiProperties;
import dev.kaptan.agent.config.CsiProperties;
import dev.kaptan.agent.config.EvictionProperties;
import dev.kaptan.agent.config.ServiceProxyProperties;
import dev.kaptan.agent.config.ShutdownProperties;
import dev.kaptan.agent.server.KubeletApiSources;
import dev.kaptan.client.boot.ActuatorConfiguration;
import dev.kaptan.client.boot.ClientConfiguration;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.boot.ServiceLifecycle;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import java.io.IOException;

/** Runs a {@link NodeAgent} and its kubelet API as a Spring Boot service. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties({
    AgentProperties.class,
    EvictionProperties.class,
    ShutdownProperties.class,
    CsiProperties.class,
    CdiProperties.class,
    ServiceProxyProperties.class
})
@Import({
    ActuatorConfiguration.class,
    ClientConfiguration.class,
    AgentSettings.class,
    KubeletApiConfiguration.class
})
public class AgentConfiguration {

    @Bean
    ComponentIdentity component(AgentSettings settings) {
        return settings.identity();
    }

    /**
     * @param runtime replaces the engine that the settings name, if an embedding program defines
     *     one
     */
    @Bean
    NodeAgent nodeAgent(
            AgentSettings settings,
            KubernetesClient client,
            SharedInformers informers,
            ControllerFactory controllers,
            EventRecorder events,
            MeterRegistry meters,
            PrometheusRegistry collectors,
            ObjectProvider<PodTracer> tracer,
            ObjectProvider<ContainerRuntime> runtime)
            throws IOException {
        return NodeAgent.of(
                new AgentContext(
                        settings,
                        client,
                        informers,
                        controllers,
                        events,
                        meters,
                        collectors,
                        tracer.getIfAvailable(() -> PodTracer.OFF),
                        runtime.getIfAvailable(),
                        null,
                        null));
    }

    @Bean
    ServiceLifecycle agentLoop(NodeAgent agent) {
        return new ServiceLifecycle(agent.loop()::start, agent.loop()::stop);
    }

    @Bean
    KubeletApiSources kubeletApi(NodeAgent agent) {
        return agent.api();
    }
}
