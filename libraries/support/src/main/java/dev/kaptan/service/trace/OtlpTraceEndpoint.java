package dev.kaptan.service.trace;

import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.common.export.ProxyOptions;
import io.opentelemetry.sdk.trace.export.SpanExporter;

import java.net.URI;
import java.util.Map;

/**
 * A trace collector that accepts OTLP over HTTP.
 *
 * @param proxies the proxy settings for reaching it
 */
public record OtlpTraceEndpoint(URI endpoint, EnvironmentProxySelector proxies) {

    /** Uses the proxy settings of this process. */
    public OtlpTraceEndpoint(String endpoint) {
        this(URI.create(endpoint), EnvironmentProxySelector.FROM_PROCESS_ENV);
    }

    /**
     * Returns a builder for an SDK that exports only traces to this collector. OpenTelemetry's
     * environment variables also apply.
     *
     * @param service the service name in the traces
     */
    public AutoConfiguredOpenTelemetrySdkBuilder sdk(String service) {
        return AutoConfiguredOpenTelemetrySdk.builder()
                .disableShutdownHook()
                .addPropertiesSupplier(() ->
                        Map.of(
                                "otel.service.name", service,
                                "otel.exporter.otlp.traces.endpoint", endpoint.toString(),
                                "otel.exporter.otlp.traces.protocol", "http/protobuf",
                                "otel.metrics.exporter", "none",
                                "otel.logs.exporter", "none"))
                .addSpanExporterCustomizer((exporter, properties) -> throughProxy(exporter));
    }

    private SpanExporter throughProxy(SpanExporter exporter) {
        if (!(exporter instanceof OtlpHttpSpanExporter direct) || !proxies.usesProxy(endpoint)) {
            return exporter;
        }
        var builder = direct.toBuilder().setProxy(ProxyOptions.create(proxies));
        proxies.credentials(endpoint).forEach(builder::addHeader);
        direct.shutdown();
        return builder.build();
    }
}
