package dev.kaptan.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

import javax.net.ssl.SSLContext;

/** A fake metrics server that reports the same usage for all Pods. */
final class FakeMetricsServer implements AutoCloseable {
    private static final String BASE = "/apis/metrics.k8s.io/v1beta1";

    private final KubernetesClient client;
    private final String cpu;
    private final HttpsServer server;

    FakeMetricsServer(KubernetesClient client, SSLContext tls, String cpu) throws IOException {
        this.client = client;
        this.cpu = cpu;
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> respond(exchange, 404, "{}"));
        server.createContext(BASE, this::handle);
        server.start();
    }

    /**
     * Returns the APIService from metrics-server's manifest, with a Service that points to this
     * server.
     */
    String registration() {
        return """
        apiVersion: v1
        kind: Service
        metadata: {name: metrics-server, namespace: kube-system}
        spec: {type: ExternalName, externalName: localhost}
        ---
        apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata: {name: v1beta1.metrics.k8s.io}
        spec:
          group: metrics.k8s.io
          groupPriorityMinimum: 100
          insecureSkipTLSVerify: true
          service: {name: metrics-server, namespace: kube-system, port: %d}
          version: v1beta1
          versionPriority: 100
        """
                .formatted(server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        var parts = exchange.getRequestURI().getPath().substring(BASE.length()).split("/");
        respond(exchange, 200, parts.length == 4 ? pods(parts[2]) : resources());
    }

    private static String resources() {
        return """
        {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "metrics.k8s.io/v1beta1",
         "resources": [{"name": "pods", "singularName": "", "namespaced": true,
                        "kind": "PodMetrics", "verbs": ["get", "list"]}]}
        """;
    }

    private String pods(String namespace) {
        return client.pods().inNamespace(namespace).list().getItems().stream()
                .map(this::metrics)
                .collect(
                        Collectors.joining(
                                ",",
                                "{\"kind\": \"PodMetricsList\", \"metadata\": {}, \"items\": [",
                                "]}"));
    }

    private String metrics(Pod pod) {
        return """
        {"metadata": {"name": "%s", "namespace": "%s"}, "timestamp": "%s", "window": "1s",
         "containers": [{"name": "c", "usage": {"cpu": "%s", "memory": "1Mi"}}]}
        """
                .formatted(
                        pod.getMetadata().getName(),
                        pod.getMetadata().getNamespace(),
                        Instant.now().truncatedTo(ChronoUnit.SECONDS),
                        cpu);
    }

    private static void respond(HttpExchange exchange, int code, String text) throws IOException {
        try (exchange) {
            var bytes = text.getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
