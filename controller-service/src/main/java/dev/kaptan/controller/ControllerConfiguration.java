package dev.kaptan.controller;

import dev.kaptan.client.boot.ActuatorConfiguration;
import dev.kaptan.client.boot.ClientConfiguration;
import dev.kaptan.client.boot.MetricsAuthConfiguration;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.controller.ControllerPlugin;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import java.io.IOException;
import java.time.InstantSource;

/** The Spring configuration of the controller service. */
@SpringBootConfiguration(proxyBeanMethods = false)
@Import({ActuatorConfiguration.class, ClientConfiguration.class, MetricsAuthConfiguration.class})
@EnableConfigurationProperties(ControllerProperties.class)
class ControllerConfiguration {

    @Bean
    ComponentIdentity component() {
        return ControllerManager.IDENTITY;
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    ControllerManager controllerManager(
            ControllerProperties properties,
            ObjectProvider<ControllerPlugin> plugins,
            KubernetesClient client,
            ControllerFactory controllers,
            EventRecorder events)
            throws IOException {
        return new ControllerManager(
                properties.settings().with(Plugins.of(plugins.orderedStream().toList())),
                properties.election(),
                client,
                () -> new SharedInformers(client, events.skips()),
                controllers,
                events,
                InstantSource.system());
    }

    @Bean
    HealthIndicator leadershipHealthIndicator(ControllerManager manager) {
        return new LeadershipHealthIndicator(manager);
    }
}
