package dev.kaptan.service.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

class OtlpTraceEndpointTest {

    @Test
    void exportsThroughAnHttpProxy() throws Exception {
        var seen = new ConcurrentLinkedQueue<String>();
        var proxy =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext(
                "/",
                exchange -> {
                    var credentials = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
                    seen.add(exchange.getRequestURI() + " " + credentials);
                    exchange.getRequestBody().readAllBytes();
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        proxy.start();
        var url = "http://me:secret@127.0.0.1:" + proxy.getAddress().getPort();
        var endpoint = URI.create("http://traces.example.test:4318/v1/traces");
        var collector =
                new OtlpTraceEndpoint(
                        endpoint, new EnvironmentProxySelector(Map.of("HTTP_PROXY", url)));
        // On a busy host, the first call may take longer than the default ten seconds.
        var timeout = Map.of("otel.exporter.otlp.timeout", "60s", "otel.bsp.export.timeout", "60s");
        try (var sdk =
                collector
                        .sdk("kaptan-test")
                        .addPropertiesSupplier(() -> timeout)
                        .build()
                        .getOpenTelemetrySdk()) {
            sdk.getTracer("test").spanBuilder("a").startSpan().end();
            sdk.getSdkTracerProvider().forceFlush().join(1, TimeUnit.MINUTES);
            // me:secret; a call that gets no response is retried
            assertThat(seen).containsOnly(endpoint + " Basic bWU6c2VjcmV0");
        } finally {
            proxy.stop(0);
        }
    }
}
