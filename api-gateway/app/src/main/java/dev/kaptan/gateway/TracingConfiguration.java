package dev.kaptan.gateway;

import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.gateway.security.UserAuthenticationToken;
import dev.kaptan.gateway.trace.PodCapturingValueTransformer;
import dev.kaptan.gateway.trace.RequestTraceExporter;

import jakarta.servlet.Filter;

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

    /**
     * Hides the filter from Spring Boot, which would register a {@code Filter} bean a second time,
     * ahead of the security chain.
     */
    record TracingFilterHolder(Filter filter) {}

    @Bean
    RequestTraceExporter traceExport(@Value("${" + ENDPOINT + "}") String endpoint) {
        return new RequestTraceExporter(endpoint);
    }

    @Bean
    TracingFilterHolder tracing(RequestTraceExporter export) {
        return new TracingFilterHolder(
                export.filter(UserAuthenticationToken::current, Clock.systemUTC()));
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
