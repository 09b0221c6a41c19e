package dev.kaptan.service.trace;

import dev.kaptan.service.httpclient.ProxyEnvironment;

import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.common.export.ProxyOptions;
import io.opentelemetry.sdk.trace.export.SpanExporter;

import java.net.URI;
import java.util.Map;

/**
 * A server that takes OTLP over HTTP.
 *
 * @param proxies on the way to it
 */
public record TraceCollector(URI endpoint, ProxyEnvironment proxies) {

    /** With the proxies of this process. */
    public TraceCollector(String endpoint) {
        this(URI.create(endpoint), ProxyEnvironment.OF_PROCESS);
    }

    /**
     * An SDK that sends traces there, and nothing else. OpenTelemetry's own variables hold, too.
     *
     * @param service whose name the traces carry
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
        if (!(exporter instanceof OtlpHttpSpanExporter direct) || !proxies.lead(endpoint)) {
            return exporter;
        }
        var builder = direct.toBuilder().setProxy(ProxyOptions.create(proxies));
        proxies.credentials(endpoint).forEach(builder::addHeader);
        direct.shutdown();
        return builder.build();
    }
}
