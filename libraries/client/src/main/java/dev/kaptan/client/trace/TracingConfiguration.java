package dev.kaptan.client.trace;

import dev.kaptan.service.Cleanups;
import dev.kaptan.service.trace.OtlpTraceEndpoint;

import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

import java.util.concurrent.TimeUnit;

/**
 * Exports traces to the collector set in Spring Boot's OTLP endpoint property. Replaces Spring
 * Boot's auto-configuration, which would load the tracing library even when tracing is disabled.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(TracingConfiguration.ENDPOINT)
public class TracingConfiguration {

    static final String ENDPOINT = "management.opentelemetry.tracing.export.otlp.endpoint";

    @Bean(destroyMethod = "close")
    SpanRecordingPodTracer podTrace(
            @Value("${" + ENDPOINT + "}") String endpoint,
            @Value("${spring.application.name}") String service) {
        return open(endpoint, service);
    }

    /**
     * Returns the tracer of a component without a Spring context.
     *
     * @param cleanups receives the action that flushes the remaining spans
     */
    public static PodTracer tracer(Environment environment, String service, Cleanups cleanups) {
        var endpoint = environment.getProperty(ENDPOINT);
        if (endpoint == null || endpoint.equalsIgnoreCase("false")) {
            return PodTracer.OFF;
        }
        var tracer = open(endpoint, service);
        cleanups.add(tracer::close);
        return tracer;
    }

    private static SpanRecordingPodTracer open(String endpoint, String service) {
        var sdk = new OtlpTraceEndpoint(endpoint).sdk(service).build().getOpenTelemetrySdk();
        var tracer =
                new OtelTracer(
                        sdk.getTracer("dev.kaptan"), new OtelCurrentTraceContext(), event -> {});
        return new SpanRecordingPodTracer(tracer, () -> sdk.shutdown().join(2, TimeUnit.SECONDS));
    }
}
