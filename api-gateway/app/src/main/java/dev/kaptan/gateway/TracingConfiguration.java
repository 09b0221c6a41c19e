package dev.kaptan.gateway;

import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.gateway.trace.PodCapturingValueTransformer;
import dev.kaptan.gateway.trace.RequestTraceExporter;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.time.Clock;

/**
 * Enables request tracing if Spring Boot's OTLP endpoint property is set. Boot's own
 * auto-configuration is not used, because it would load OpenTelemetry in every process that has it
 * on the class path.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(TracingConfiguration.ENDPOINT)
class TracingConfiguration {

    static final String ENDPOINT = "management.opentelemetry.tracing.export.otlp.endpoint";

    @Bean
    RequestTraceExporter traceExport(@Value("${" + ENDPOINT + "}") String endpoint) {
        return new RequestTraceExporter(endpoint);
    }

    @Bean
    RequestFilter tracing(RequestTraceExporter export) {
        return export.filter(Clock.systemUTC());
    }

    @Bean
    static BeanPostProcessor podTracingPostProcessor() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof ValueTransformer values
                        ? new PodCapturingValueTransformer(values)
                        : bean;
            }
        };
    }
}
