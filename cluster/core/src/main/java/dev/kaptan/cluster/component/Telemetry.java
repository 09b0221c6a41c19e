package dev.kaptan.cluster.component;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.service.Cleanups;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Receives the metrics, traces and health of one run of a component. */
public interface Telemetry {

    MeterRegistry meters();

    /** Returns the component's tracer, which {@code stop} flushes. */
    default PodTracer tracer(Cleanups stop) {
        return PodTracer.OFF;
    }

    /**
     * Publishes the component's health and metrics until {@code stop} runs.
     *
     * @param waitingFor returns what keeps the component from being healthy
     * @param authorizer asks the API server who may read the metrics
     */
    default void publish(
            Supplier<List<String>> waitingFor, KubernetesClient authorizer, Cleanups stop)
            throws IOException {}

    /** Returns telemetry that discards everything. */
    static Telemetry none() {
        var meters = new CompositeMeterRegistry();
        return () -> meters;
    }
}
