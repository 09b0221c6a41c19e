package dev.kaptan.scheduler.boot;

import dev.kaptan.client.boot.ActuatorConfiguration;
import dev.kaptan.client.boot.ClientConfiguration;
import dev.kaptan.client.boot.ComponentIdentity;
import dev.kaptan.client.boot.EmbeddedService;
import dev.kaptan.client.boot.InformerSyncHealthIndicator;
import dev.kaptan.client.boot.LocalApiServer;
import dev.kaptan.client.boot.MetricsAuthConfiguration;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.trace.TracingConfiguration;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;
import dev.kaptan.scheduler.process.SchedulerProcess;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;

/** The beans of the scheduler. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties(SchedulerProperties.class)
@Import({ActuatorConfiguration.class, ClientConfiguration.class, MetricsAuthConfiguration.class})
public class SchedulerConfiguration {

    @Bean
    ComponentIdentity component(SchedulerProperties properties) {
        return identity(properties);
    }

    private static ComponentIdentity identity(SchedulerProperties properties) {
        return new ComponentIdentity("kube-scheduler", properties.schedulerName(), "");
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
        return create(
                properties,
                Plugins.of(plugins.orderedStream().toList()),
                client,
                informers,
                events,
                trace.getIfAvailable(() -> PodTracer.OFF),
                registry);
    }

    /** Builds and starts the same parts without Spring. */
    public static void assemble(EmbeddedService service, LocalApiServer server) throws IOException {
        var properties = service.properties(SchedulerProperties.class);
        var identity = identity(properties);
        var client = service.client(server, identity);
        var events = service.events(client, identity);
        var informers = server.caches().informers(client, events.skips());
        service.onClose(informers::close);
        var trace =
                TracingConfiguration.tracer(
                        service.environment(), "kaptan-scheduler", service::onClose);
        var scheduler =
                create(
                        properties,
                        Plugins.NONE,
                        client,
                        informers,
                        events,
                        trace,
                        service.meters());
        service.onClose(scheduler::close);
        scheduler.start();
        service.serveStatus(
                Map.of("informers", new InformerSyncHealthIndicator(informers)), client);
    }

    private static SchedulerProcess create(
            SchedulerProperties properties,
            Plugins plugins,
            KubernetesClient client,
            SharedInformers informers,
            EventRecorder events,
            PodTracer trace,
            MeterRegistry registry) {
        return new SchedulerProcess(
                properties.settings(plugins),
                election(properties),
                client,
                informers,
                events,
                trace,
                registry,
                InstantSource.system());
    }

    private static @Nullable LeaderElectionSettings election(SchedulerProperties properties) {
        return properties.leaderElect()
                ? LeaderElectionSettings.upstream(
                        "kube-system", "kube-scheduler", properties.holderIdentity())
                : null;
    }
}
