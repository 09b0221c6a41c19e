package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests {@code metrics.k8s.io} with fake kubelets. */
class MetricsTest {
    private static final String BASE = "/apis/metrics.k8s.io/v1beta1";

    private final AtomicInteger summaryRequests = new AtomicInteger();
    private final TestServer cluster =
            new TestServer(
                    Clock.systemUTC(),
                    new InMemoryKeyValueStore(Clock.systemUTC()),
                    AdmissionConfig.BUILT_IN,
                    WebhookCaller.NONE,
                    (node, host, port) -> summary(node));

    /** Containers use half a CPU and 4 MiB; the node one CPU. */
    private byte[] summary(String node) throws IOException {
        summaryRequests.incrementAndGet();
        if (node.equals("dead")) {
            throw new IOException("connection refused");
        }
        var now = Instant.now();
        long nanos = now.toEpochMilli() % 1_000_000_000 * 1_000_000;
        return """
        {"node": {"nodeName": "n1", "cpu": {"time": "%s", "usageCoreNanoSeconds": %d},
                  "memory": {"workingSetBytes": 1073741824}},
         "pods": [{"podRef": {"name": "p", "namespace": "default", "uid": "u"}, "containers": [
                   {"name": "c", "startTime": "2026-01-01T00:00:00Z",
                    "cpu": {"time": "%s", "usageCoreNanoSeconds": %d},
                    "memory": {"workingSetBytes": 4194304}}]}]}
        """
                .formatted(now, nanos, now, nanos / 2)
                .getBytes(UTF_8);
    }

    @BeforeEach
    void store() {
        for (var node : new String[] {"n1", "dead"}) {
            put(
                    "minions/" + node,
                    """
                    {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "%s", "labels": {"a": "b"}},
                     "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.7"}]}}
                    """
                            .formatted(node));
        }
        put(
                "pods/default/p",
                """
                {"apiVersion": "v1", "kind": "Pod", "spec": {"nodeName": "n1"},
                 "metadata": {"name": "p", "namespace": "default", "uid": "u"},
                 "status": {"phase": "Running"}}
                """);
        cluster.get("/api/v1/nodes");
        cluster.get("/api/v1/pods");
    }

    private void put(String path, String object) {
        var stored = Json.parseObject(object.getBytes(UTF_8)).toString();
        cluster.store.put("/registry/" + path, stored.getBytes(UTF_8), 0);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void reportsNodeAndPodUsageAndOmitsDeadNodes() {
        var nodes = Json.objectsAt(cluster.get(BASE + "/nodes"), "items");
        assertThat(nodes).hasSize(1);
        var node = nodes.getFirst();
        assertThat(Json.text(node, "metadata", "name")).isEqualTo("n1");
        assertThat(Json.text(node, "usage", "memory")).isEqualTo("1Gi");
        assertThat(Json.text(node, "window")).matches("[0-9.]+s");
        int before = summaryRequests.get();
        var pod = cluster.get(BASE + "/namespaces/default/pods/p");
        assertThat(Json.text(pod, "kind")).isEqualTo("PodMetrics");
        var container = Json.objectsAt(pod, "containers").getFirst();
        assertThat(Json.text(container, "usage", "memory")).isEqualTo("4Mi");
        assertThat(cores(Json.text(container, "usage", "cpu"))).isBetween(0.4, 0.6);
        assertThat(summaryRequests.get())
                .as("the answer of a moment ago serves again")
                .isEqualTo(before);
    }

    private static double cores(String quantity) {
        return dev.kaptan.api.model.quantity.Quantity.parse(quantity).amount().doubleValue();
    }

    @Test
    void scrapesNodesOnlyOnDemand() {
        assertThat(summaryRequests.get()).isZero();
        assertThat(cluster.get("/apis/metrics.k8s.io/v1beta1").toString())
                .contains("NodeMetrics", "PodMetrics");
        assertThat(summaryRequests.get()).isZero();
    }

    @Test
    void reportsMissingMetricsWithMetricsServerMessages() {
        assertThatThrownBy(() -> cluster.get(BASE + "/nodes/none"))
                .hasMessage("nodemetrics.metrics.k8s.io \"none\" not found");
        assertThatThrownBy(() -> cluster.get(BASE + "/namespaces/default/pods/none"))
                .hasMessage("podmetrics.metrics.k8s.io \"default/none\" not found");
    }
}
