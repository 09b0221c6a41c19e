package dev.kaptan.service.trace;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/**
 * Spring Boot's OTLP endpoint property, which enables tracing. Reading it loads no tracing code.
 */
public final class TracingProperty {

    public static final String NAME = "management.opentelemetry.tracing.export.otlp.endpoint";

    private TracingProperty() {}

    /** Returns the collector's URL, or null if the property is absent or {@code false}. */
    public static @Nullable String endpoint(Function<String, @Nullable String> environment) {
        var endpoint = environment.apply(NAME);
        return "false".equalsIgnoreCase(endpoint) ? null : endpoint;
    }
}
