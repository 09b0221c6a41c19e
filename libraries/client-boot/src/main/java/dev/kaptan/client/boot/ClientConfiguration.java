package dev.kaptan.client.boot;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.connect.RestClientMetrics;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.service.MonotonicClock;
import dev.kaptan.service.boot.UnknownPropertyCheck;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import java.time.InstantSource;

/**
 * Provides the client, informers, event recorder and controller factory. A service imports this
 * class and declares a {@link ComponentIdentity} bean. No connection is opened until the service
 * starts the informers.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ClientProperties.class)
@Import({TracingConfiguration.class, UnknownPropertyCheck.class})
public class ClientConfiguration {

    @Bean(destroyMethod = "close")
    KubernetesClient kubernetesClient(
            ClientProperties properties, ComponentIdentity component, MeterRegistry registry) {
        return KubernetesClientFactory.open(
                properties.credentials(), component.name(), new RestClientMetrics(registry));
    }

    @Bean(destroyMethod = "close")
    SharedInformers informers(KubernetesClient client, EventRecorder events) {
        return new SharedInformers(client, events.skips());
    }

    @Bean(destroyMethod = "close")
    ControllerFactory controllers(MeterRegistry registry, ComponentIdentity component) {
        return new ControllerFactory(registry, new MonotonicClock(), component.name());
    }

    @Bean(destroyMethod = "close")
    EventRecorder eventRecorder(
            KubernetesClient client, ComponentIdentity component, MeterRegistry registry) {
        return new EventRecorder(
                EventSink.over(client),
                component.eventSource(),
                component.host(),
                InstantSource.system(),
                registry);
    }

    @Bean
    HealthIndicator informersHealthIndicator(SharedInformers informers) {
        return new InformerSyncHealthIndicator(informers);
    }
}
