package dev.kaptan.agent.boot;

import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.work.Controllers;
import dev.kaptan.runtime.ContainerRuntime;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.io.IOException;
import java.time.InstantSource;

/** Composes the host's service proxy, its policies and its DNS server. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("kaptan.agent.service-proxy.enabled")
@EnableConfigurationProperties(ServiceProxyProperties.class)
class ServiceProxyConfiguration {

    @Bean(destroyMethod = "close")
    HostServices hostServices(
            Informers informers,
            Controllers controllers,
            ContainerRuntime runtime,
            ServiceProxyProperties properties,
            AgentProperties agent,
            EventRecorder events,
            InstantSource clock,
            ObjectProvider<SharedHost> host)
            throws IOException {
        var services =
                HostServices.start(
                        informers, controllers, runtime, properties, agent, events, clock);
        host.ifAvailable(shared -> shared.serve(services));
        return services;
    }
}
