package dev.kaptan.api.engine.server.metrics;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A meter registry that may be created late. Loading Micrometer would delay the first test of a
 * JVM, and few tests read metrics, so updates wait in a queue until then. Thread-safe.
 */
public final class DeferredMeters {

    /** The registry is created at this queue length, which bounds the queue's memory. */
    private static final int MAX_PENDING = 5000;

    private final List<Consumer<MeterRegistry>> pending = new ArrayList<>();
    private volatile @Nullable PrometheusMeterRegistry registry;
    private final @Nullable CompositeMeterRegistry both;

    /**
     * @param registry null to create one when it is needed
     */
    public DeferredMeters(@Nullable PrometheusMeterRegistry registry) {
        this.registry = registry;
        both = null;
    }

    private DeferredMeters(PrometheusMeterRegistry registry, CompositeMeterRegistry both) {
        this.registry = registry;
        this.both = both.add(registry);
    }

    /** Returns meters that the composite's other registries get too, without a delay. */
    public static DeferredMeters exportedTo(CompositeMeterRegistry registries) {
        return new DeferredMeters(
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), registries);
    }

    /** Applies an update now or before the next scrape. */
    public void update(Consumer<MeterRegistry> update) {
        if (registry != null || !enqueue(update)) {
            update.accept(both == null ? load() : both);
        }
    }

    private synchronized boolean enqueue(Consumer<MeterRegistry> update) {
        return registry == null && pending.size() < MAX_PENDING && pending.add(update);
    }

    private PrometheusMeterRegistry load() {
        var loaded = registry;
        return loaded == null ? create() : loaded;
    }

    private synchronized PrometheusMeterRegistry create() {
        if (registry == null) {
            var created = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            pending.forEach(update -> update.accept(created));
            pending.clear();
            registry = created;
        }
        return registry;
    }

    /**
     * Returns all metrics in Prometheus' text format, or as OpenMetrics if the client accepts that.
     */
    public ApiResponse.Document scrape(String accept) {
        var type =
                accept.contains("application/openmetrics-text")
                        ? "application/openmetrics-text; version=1.0.0; charset=utf-8"
                        : "text/plain; version=0.0.4; charset=utf-8";
        var text = load().scrape(type).getBytes(StandardCharsets.UTF_8);
        return new ApiResponse.Document(
                200, type, ApiResponse.Content.of(text), List.of(), Map.of());
    }
}
