package dev.kaptan.standalone.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.run.status.ClusterReadiness;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Tests startup when nodes cannot report their status, for example because a webhook rejects all
 * writes.
 */
@Timeout(60)
@Tag("integration")
class UnreportedNodesTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final ClusterOptions OPTIONS =
            new ClusterOptions(
                    Path.of("data"),
                    6443,
                    2379,
                    1,
                    1,
                    new NodeEngine.Docker("unix:///docker.sock"),
                    ServiceNetwork.DEFAULT,
                    null);

    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private KubernetesClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        var config =
                new ConfigBuilder()
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .build();
        client = new KubernetesClientBuilder().withConfig(config).build();
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    private void serve(String path, String body) {
        serve(path, 200, body);
    }

    private void serve(String path, int code, String body) {
        server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        requests.add(exchange.getRequestURI().toString());
                        exchange.getResponseHeaders().set("Content-Type", "application/json");
                        exchange.sendResponseHeaders(code, body.length());
                        exchange.getResponseBody().write(body.getBytes(UTF_8));
                    }
                });
    }

    private ClusterReadiness await() throws InterruptedException {
        return ClusterReadiness.await(
                client, OPTIONS, START, () -> Duration.ofSeconds(2), message -> {});
    }

    @Test
    void theClusterStaysUpAndListsTheNodes() throws Exception {
        serve("/readyz", "ok");
        serve(
                "/api/v1/namespaces/default/serviceaccounts/default",
                "{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"metadata\":{\"name\":\"default\"}}");
        serve(
                "/api/v1/nodes",
                """
                {"apiVersion": "v1", "kind": "NodeList", "items": [{"metadata": {"name": "node-1"},
                  "status": {"conditions": [{"type": "Ready", "status": "True",
                    "lastHeartbeatTime": "2025-12-31T10:00:00Z"}]}}]}
                """);
        var readiness = await();
        assertThat(readiness.describe(OPTIONS)).contains("0 of 1 nodes ready");
        assertThat(readiness.failure(OPTIONS.nodeNames()).orElseThrow())
                .startsWith("the cluster is running, but node-1 is NotReady: it has not reported");
        assertThat(requests)
                .as("a cluster whose KMS plug-in is gone comes up")
                .contains("/readyz?exclude=kms-providers&exclude=disk-space");
    }

    @Test
    void startupFailsIfTheApiIsNotReady() {
        assertThatThrownBy(this::await)
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("the cluster was not ready after 2 s");
    }

    @ParameterizedTest
    @CsvSource({
        "no leader, engine failed: no leader",
        "etcdserver: mvcc: database space exceeded, the store's disk or its quota is full"
    })
    void aFailedStartNamesTheFailingCheck(String cause, String reason) {
        serve("/readyz", 500, "[+]ping ok\n[-]engine failed: " + cause + "\n");

        assertThatThrownBy(this::await)
                .hasMessage("the cluster was not ready after 2 s: " + reason + "; see the log");
    }
}
