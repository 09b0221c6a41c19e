package dev.kaptan.standalone.config;

import dev.kaptan.service.Cleanups;
import dev.kaptan.service.NativeImage;
import dev.kaptan.service.metrics.ProcessMetrics;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmCompilationMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmHeapPressureMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmInfoMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import java.io.File;
import java.util.List;

/** The metrics of one service in a standalone cluster, with those of the JVM that it shares. */
public final class ServiceMetrics implements AutoCloseable {

    private final PrometheusMeterRegistry meters =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Cleanups listeners = new Cleanups();
    private boolean processMetricsBound;

    public PrometheusMeterRegistry meters() {
        return meters;
    }

    /** Returns the metrics in the Prometheus text format. */
    public String scrape() {
        bindProcessMetrics();
        return meters.scrape();
    }

    /** Waits for the first scrape, because most clusters are never scraped. */
    private synchronized void bindProcessMetrics() {
        if (processMetricsBound) {
            return;
        }
        processMetricsBound = true;
        if (!NativeImage.ACTIVE) { // its collector sends no notifications
            listeners.own(new JvmGcMetrics()).bindTo(meters);
            listeners.own(new JvmHeapPressureMetrics()).bindTo(meters);
        }
        List.<MeterBinder>of(
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new JvmInfoMetrics(),
                        new JvmCompilationMetrics(),
                        new ClassLoaderMetrics(),
                        new UptimeMetrics(),
                        new ProcessorMetrics(),
                        new FileDescriptorMetrics(),
                        new DiskSpaceMetrics(new File(".")),
                        new ProcessMetrics())
                .forEach(binder -> binder.bindTo(meters));
    }

    @Override
    public void close() {
        listeners.close();
    }
}
