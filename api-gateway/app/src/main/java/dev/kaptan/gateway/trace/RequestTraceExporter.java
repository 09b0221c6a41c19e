package dev.kaptan.gateway.trace;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.trace.OtlpTraceEndpoint;

import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.sdk.OpenTelemetrySdk;

import jakarta.servlet.Filter;

import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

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

    /**
     * Returns the tracing filter, which must run after authentication.
     *
     * @param users returns the user of the current thread's request
     */
    public Filter filter(Supplier<User> users, InstantSource clock) {
        var tracer =
                new OtelTracer(
                        sdk.getTracer("dev.kaptan"), new OtelCurrentTraceContext(), event -> {});
        return new RequestTracingFilter(tracer, users, clock);
    }

    /** Flushes the remaining spans for at most two seconds. */
    @Override
    public void close() {
        sdk.shutdown().join(2, TimeUnit.SECONDS);
    }
}
