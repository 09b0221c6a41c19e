package dev.kaptan.client.boot;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.trace.SpanRecordingPodTracer;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.trace.OtlpTraceEndpoint;
import dev.kaptan.service.trace.TracingProperty;

import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;

import org.springframework.core.env.Environment;

import java.util.concurrent.TimeUnit;

/** Creates the tracer of a component. */
public final class PodTracers {

    private PodTracers() {}

    /**
     * Returns a tracer for the collector that the environment names, or one that does nothing.
     *
     * @param cleanups receives the action that flushes the remaining spans
     */
    public static PodTracer of(Environment environment, String service, Cleanups cleanups) {
        var endpoint = TracingProperty.endpoint(environment::getProperty);
        if (endpoint == null) {
            return PodTracer.OFF;
        }
        var tracer = open(endpoint, service);
        cleanups.add(tracer::close);
        return tracer;
    }

    static SpanRecordingPodTracer open(String endpoint, String service) {
        var sdk = new OtlpTraceEndpoint(endpoint).sdk(service).build().getOpenTelemetrySdk();
        var tracer =
                new OtelTracer(
                        sdk.getTracer("dev.kaptan"), new OtelCurrentTraceContext(), event -> {});
        return new SpanRecordingPodTracer(tracer, () -> sdk.shutdown().join(2, TimeUnit.SECONDS));
    }
}
