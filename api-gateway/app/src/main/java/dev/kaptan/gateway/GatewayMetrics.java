package dev.kaptan.gateway;

import dev.kaptan.api.engine.server.metrics.DeferredMeters;
import dev.kaptan.api.engine.server.metrics.NativeHistograms;
import dev.kaptan.api.engine.server.metrics.RequestMetrics;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.NativeImage;
import dev.kaptan.service.metrics.ProcessMetrics;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

/** The metrics of the gateway's process and requests. */
final class GatewayMetrics {

    private GatewayMetrics() {}

    static RequestMetrics register(
            PrometheusMeterRegistry meters, KubernetesRelease release, Cleanups stop) {
        meters.getPrometheusRegistry().register(() -> buildInfo(release));
        new JvmMemoryMetrics().bindTo(meters);
        if (!NativeImage.ACTIVE) { // its collector sends no notifications
            stop.own(new JvmGcMetrics()).bindTo(meters);
        }
        new ProcessorMetrics().bindTo(meters);
        new ProcessMetrics().bindTo(meters);
        // The native executable has no protobuf writer.
        boolean histograms = !NativeImage.ACTIVE && release.enables(FeatureGate.NATIVE_HISTOGRAMS);
        return new RequestMetrics(
                new DeferredMeters(meters), histograms ? new NativeHistograms(meters) : null);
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
}
