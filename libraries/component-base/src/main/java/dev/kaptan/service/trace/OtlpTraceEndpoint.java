package dev.kaptan.service.trace;

import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.tls.SystemAuthorities;
import dev.kaptan.service.tls.TlsContexts;

import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.common.export.ProxyOptions;
import io.opentelemetry.sdk.trace.export.SpanExporter;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * A trace collector that accepts OTLP over HTTP.
 *
 * @param proxies the proxy settings for reaching it
 */
public record OtlpTraceEndpoint(URI endpoint, EnvironmentProxySelector proxies) {

    /** With one of these properties, OpenTelemetry configures TLS itself. */
    private static final List<String> OWN_TLS =
            List.of(
                    "otel.exporter.otlp.certificate",
                    "otel.exporter.otlp.traces.certificate",
                    "otel.exporter.otlp.client.key",
                    "otel.exporter.otlp.traces.client.key");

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
                .addSpanExporterCustomizer(
                        (exporter, properties) -> withProxyAndTrust(exporter, properties));
    }

    private SpanExporter withProxyAndTrust(SpanExporter exporter, ConfigProperties properties) {
        if (!(exporter instanceof OtlpHttpSpanExporter direct)) {
            return exporter;
        }
        var builder = direct.toBuilder().setProxy(ProxyOptions.create(proxies));
        proxies.credentials(endpoint).forEach(builder::addHeader);
        if ("https".equals(endpoint.getScheme())
                && OWN_TLS.stream().noneMatch(name -> properties.getString(name) != null)) {
            var trust = SystemAuthorities.trustManager();
            builder.setSslContext(TlsContexts.client(null, trust), trust);
        }
        direct.shutdown();
        return builder.build();
    }
}
