package dev.kaptan.scheduler.boot;

import dev.kaptan.client.boot.ActuatorConfiguration;
import dev.kaptan.client.boot.ClientConfiguration;
import dev.kaptan.client.boot.MetricsAuthConfiguration;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;
import dev.kaptan.scheduler.process.SchedulerProcess;
import dev.kaptan.scheduler.process.SchedulerSettings;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import java.time.InstantSource;

/** The beans of the scheduler. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties(SchedulerProperties.class)
@Import({ActuatorConfiguration.class, ClientConfiguration.class, MetricsAuthConfiguration.class})
public class SchedulerConfiguration {

    @Bean
    ComponentIdentity component(SchedulerProperties properties) {
        return new ComponentIdentity(SchedulerSettings.COMPONENT, properties.schedulerName(), "");
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    SchedulerProcess schedulerProcess(
            SchedulerProperties properties,
            KubernetesClient client,
            SharedInformers informers,
            EventRecorder events,
            ObjectProvider<PodTracer> trace,
            ObjectProvider<SchedulerPlugin> plugins,
            MeterRegistry registry) {
        return new SchedulerProcess(
                properties.settings(Plugins.of(plugins.orderedStream().toList())),
                properties.election(),
                client,
                informers,
                events,
                trace.getIfAvailable(() -> PodTracer.OFF),
                registry,
                InstantSource.system());
    }
}
