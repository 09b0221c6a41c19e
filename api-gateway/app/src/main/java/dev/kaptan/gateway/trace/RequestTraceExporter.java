package dev.kaptan.gateway.trace;

import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.service.trace.OtlpTraceEndpoint;

import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.sdk.OpenTelemetrySdk;

import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** Exports request traces to a collector. */
public final class RequestTraceExporter implements AutoCloseable {

    private final OpenTelemetrySdk sdk;

    /** Creates an exporter for an OTLP/HTTP endpoint. */
    public RequestTraceExporter(String endpoint) {
        this.sdk =
                new OtlpTraceEndpoint(endpoint)
                        .sdk("kaptan-gateway")
                        .addTracerProviderCustomizer((provider, _) ->
                                provider.setIdGenerator(
                                        FixedTraceIdSampler.FixedIdGenerator.INSTANCE))
                        .addSamplerCustomizer((sampler, _) -> new FixedTraceIdSampler(sampler))
                        .build()
                        .getOpenTelemetrySdk();
    }

    /** Returns the tracing step of the handler chain. */
    public RequestFilter filter(InstantSource clock) {
        var tracer =
                new OtelTracer(
                        sdk.getTracer("dev.kaptan"), new OtelCurrentTraceContext(), event -> {});
        return new RequestTracingFilter(tracer, clock);
    }

    /** Flushes the remaining spans for at most two seconds. */
    @Override
    public void close() {
        sdk.shutdown().join(2, TimeUnit.SECONDS);
    }
}
