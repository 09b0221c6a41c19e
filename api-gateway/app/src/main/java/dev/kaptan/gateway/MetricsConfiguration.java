package dev.kaptan.gateway;

import dev.kaptan.api.engine.server.metrics.DeferredMeters;
import dev.kaptan.api.engine.server.metrics.RequestMetrics;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.service.metrics.ProcessMetrics;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class MetricsConfiguration {

    @Bean
    PrometheusMeterRegistry meters(GatewayProperties properties) {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        meters.getPrometheusRegistry().register(() -> buildInfo(properties.release()));
        return meters;
    }

    /** Upstream's {@code kubernetes_build_info}, which alerts use to detect version skew. */
    private static MetricSnapshot buildInfo(KubernetesRelease release) {
        return InfoSnapshot.builder()
                .name("kubernetes_build")
                .help("The Kubernetes API version that is served")
                .dataPoint(
                        InfoSnapshot.InfoDataPointSnapshot.builder()
                                .labels(Labels.of("git_version", release.gitVersion()))
                                .build())
                .build();
    }

    @Bean
    RequestMetrics requestMetrics(PrometheusMeterRegistry meters) {
        return new RequestMetrics(new DeferredMeters(meters));
    }

    @Bean
    JvmMemoryMetrics memoryMetrics(PrometheusMeterRegistry meters) {
        var metrics = new JvmMemoryMetrics();
        metrics.bindTo(meters);
        return metrics;
    }

    @Bean(destroyMethod = "close")
    JvmGcMetrics collectorMetrics(PrometheusMeterRegistry meters) {
        var metrics = new JvmGcMetrics();
        metrics.bindTo(meters);
        return metrics;
    }

    @Bean
    ProcessorMetrics processorMetrics(PrometheusMeterRegistry meters) {
        var metrics = new ProcessorMetrics();
        metrics.bindTo(meters);
        return metrics;
    }

    @Bean
    ProcessMetrics processMeters(PrometheusMeterRegistry meters) {
        var metrics = new ProcessMetrics();
        metrics.bindTo(meters);
        return metrics;
    }
}
