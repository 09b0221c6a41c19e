package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.config.ServiceSettings;

import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpResponse;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests that Prometheus can scrape, with a bearer token, the metrics that the Kubernetes dashboards
 * and alerts use.
 */
@Tag("integration")
class MetricsTest {

    private static final String OBJECTS =
            """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: scraper, namespace: default}
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: stranger, namespace: default}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: scraper}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:monitoring"}
            subjects: [{kind: ServiceAccount, name: scraper, namespace: default}]
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: collector, namespace: default}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: collector}
            rules: [{apiGroups: [""], verbs: [get], resources: [nodes/proxy, nodes/log]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: collector}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: collector}
            subjects: [{kind: ServiceAccount, name: collector, namespace: default}]
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: web, namespace: default}
            spec:
              containers:
              - name: main
                image: example.org/web:1
                resources: {limits: {cpu: 100m}}
            """;

    @TempDir static Path folder;
    private static InProcessCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.simulated(folder.resolve("data"), 1);
        cluster.client()
                .load(new ByteArrayInputStream(OBJECTS.getBytes(StandardCharsets.UTF_8)))
                .create();
        var pod = cluster.client().pods().inNamespace("default").withName("web");
        TestCluster.await(
                "the Pod runs",
                () -> String.valueOf(pod.get().getStatus().getPhase()),
                "Running"::equals);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static HttpResponse<String> get(String account, String server, String path) {
        var token =
                cluster.client()
                        .serviceAccounts()
                        .inNamespace("default")
                        .withName(account)
                        .tokenRequest(new TokenRequest())
                        .getStatus()
                        .getToken();
        var config =
                new ConfigBuilder(Config.empty())
                        .withMasterUrl(server)
                        .withCaCertFile(folder.resolve("data/pki/ca.crt").toString())
                        .withOauthToken(token)
                        .build();
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            var http = client.getHttpClient();
            var request = http.newHttpRequestBuilder().uri(server + path).build();
            return http.sendAsync(request, String.class).join();
        }
    }

    private static String agent() {
        return "https://127.0.0.1:" + cluster.options().agentPort(0);
    }

    private static String component(int port) {
        return "http://127.0.0.1:" + cluster.options().offsetPort(port);
    }

    /** A series appears only after its first event, so this scrapes repeatedly. */
    private static void awaitSeries(String server, String path, String... series) {
        TestCluster.await(
                server + path + " shows all series; missing",
                () -> {
                    var text = get("scraper", server, path).body();
                    return Stream.of(series).filter(each -> !text.contains("\n" + each)).toList();
                },
                List::isEmpty);
    }

    /** Returns the metrics that the kubernetes-mixin needs from a server. */
    private static List<String> expectedMetrics(String server) throws IOException {
        try (var list = MetricsTest.class.getResourceAsStream("/mixin-metrics.tsv")) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split("\t"))
                    .filter(row -> row[0].equals(server))
                    .map(row -> row[1])
                    .toList();
        }
    }

    private static Set<String> names(String text) {
        return text.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[{ ]", 2)[0])
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(strings = {"apiserver", "controllers", "scheduler", "kubelet", "cadvisor"})
    void exposesTheMetricsThatTheKubernetesMixinUses(String server) throws IOException {
        var desired = expectedMetrics(server);
        assertThat(desired).isNotEmpty();
        var place =
                switch (server) {
                    case "apiserver" -> cluster.options().server() + "/metrics";
                    case "controllers" -> component(ServiceSettings.CONTROLLERS_PORT) + "/metrics";
                    case "scheduler" -> component(ServiceSettings.SCHEDULER_PORT) + "/metrics";
                    case "kubelet" -> agent() + "/metrics";
                    default -> agent() + "/metrics/cadvisor";
                };
        TestCluster.await(
                place + " shows all metrics; missing",
                () -> {
                    var there = names(get("scraper", place, "").body());
                    return desired.stream().filter(each -> !there.contains(each)).toList();
                },
                List::isEmpty);
    }

    /** Dashboards filter and group by these labels. */
    @Test
    void seriesHaveUpstreamsLabels() {
        awaitSeries(
                cluster.options().server(),
                "/metrics",
                "apiserver_request_total{code=",
                "apiserver_current_inflight_requests{request_kind=",
                "etcd_request_duration_seconds_bucket{");
        awaitSeries(
                component(ServiceSettings.CONTROLLERS_PORT),
                "/metrics",
                "process_open_fds",
                "process_start_time_seconds",
                "rest_client_requests_total{code=",
                "workqueue_depth{name=");
        awaitSeries(
                component(ServiceSettings.SCHEDULER_PORT), "/metrics", "scheduler_pending_pods{");
        awaitSeries(
                agent(),
                "/metrics",
                "kubelet_node_name{node=\"node-1\"} 1",
                "kubelet_runtime_operations_total{operation_type=\"run_podsandbox\"} ",
                "volume_manager_total_volumes{plugin_name=\"kubernetes.io/projected\",state=\"actual");
        awaitSeries(
                agent(),
                "/metrics/cadvisor",
                "container_cpu_usage_seconds_total{container=\"main\"",
                "container_network_receive_bytes_total{container=\"\"",
                "machine_cpu_cores ",
                "machine_memory_bytes ");
    }

    @Test
    void tokensGetWhatTheirRolesAllow() {
        awaitStatusCode(403, "stranger", "/metrics");
        awaitStatusCode(200, "scraper", "/metrics/resource");
        awaitStatusCode(403, "scraper", "/stats/summary");
        awaitStatusCode(403, "scraper", "/pods");
        awaitStatusCode(403, "scraper", "/logs/");
        awaitStatusCode(403, "scraper", "/containerLogs/default/web/main");
        awaitStatusCode(200, "collector", "/pods");
        awaitStatusCode(200, "collector", "/runningpods/");
        awaitStatusCode(200, "collector", "/containerLogs/default/web/main");
        awaitStatusCode(200, "collector", "/logs/pods/");
        awaitStatusCode(404, "collector", "/logs/syslog");
        awaitStatusCode(403, "collector", "/metrics");
        awaitStatusCode(403, "collector", "/exec/default/web/main?command=id&output=1");
    }

    /** A busy API server may respond with 503 at first. */
    private static void awaitStatusCode(int code, String account, String path) {
        TestCluster.await(
                "the answer to " + account + " for " + path,
                () -> get(account, agent(), path).code(),
                found -> found == code);
    }
}
