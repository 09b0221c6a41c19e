package dev.kaptan.cluster.memory;

import dev.kaptan.api.engine.server.AccessControl;
import dev.kaptan.cluster.component.Telemetry;
import dev.kaptan.service.Cleanups;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;

/**
 * What an application provides to its embedded cluster.
 *
 * @param store null to keep objects only in memory
 * @param meters receives the meters of all components; null if nothing does
 */
public record Embedding(
        @Nullable PersistentStore store, @Nullable MeterRegistry meters, AccessControl access) {

    public static final Embedding NONE = new Embedding(null, null, AccessControl.STANDARD);

    /**
     * Returns the registry for one run of a component. Its meters must be cleared when the run
     * ends, or the next run's gauges would never be registered.
     */
    CompositeMeterRegistry newMeters() {
        var own = new CompositeMeterRegistry();
        return meters == null ? own : own.add(new ForwardingMeterRegistry(meters));
    }

    /**
     * Returns the telemetry of one run. A tag separates the meters that several components have.
     */
    Telemetry telemetry(String component) {
        var own = newMeters();
        own.config().commonTags("component", component);
        return new Telemetry() {
            @Override
            public MeterRegistry meters() {
                return own;
            }

            @Override
            public void publish(
                    Supplier<List<String>> waitingFor, KubernetesClient authorizer, Cleanups stop) {
                stop.add(own::clear);
            }
        };
    }
}
