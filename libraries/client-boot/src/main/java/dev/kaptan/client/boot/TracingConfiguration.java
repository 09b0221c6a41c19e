package dev.kaptan.client.boot;

import dev.kaptan.client.trace.SpanRecordingPodTracer;
import dev.kaptan.service.trace.TracingProperty;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Exports traces to the collector set in Spring Boot's OTLP endpoint property. Replaces Spring
 * Boot's auto-configuration, which would load the tracing library even when tracing is disabled.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(TracingProperty.NAME)
public class TracingConfiguration {

    @Bean(destroyMethod = "close")
    SpanRecordingPodTracer podTrace(
            @Value("${" + TracingProperty.NAME + "}") String endpoint,
            @Value("${spring.application.name}") String service) {
        return PodTracers.open(endpoint, service);
    }
}
