package dev.kaptan.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.agent.cgroup.CgroupLayout;
import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.host.HostCgroups;
import dev.kaptan.agent.node.HostMemory;
import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.kernel.CgroupStatsReader;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tests the whole agent with Docker and the host's cgroups. */
@Tag("nightly")
class PodCgroupIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String POD_CIDR = "10.199.7.0/24";
    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: p}
            spec:
              nodeName: node-under-test
              resources: {requests: {cpu: 100m, memory: 20Mi}, limits: {cpu: "1", memory: 48Mi}}
              containers:
              - {name: a, image: "busybox:1.36", command: [sleep, "600"]}
              - {name: b, image: "busybox:1.36", command: [sleep, "600"]}
            """;

    @TempDir Path directory;
    private final CgroupStatsReader stats = CgroupStatsReader.ofHost();
    private final TestApiServer api = new TestApiServer();
    private final DockerRuntime runtime = connect();

    private static DockerRuntime connect() {
        return DockerRuntime.of(
                DockerSettings.of(
                        AgentUnderTest.NODE,
                        "unix:///var/run/docker.sock",
                        "kaptan-it-cgroups",
                        POD_CIDR));
    }

    @Test
    void limitsResizesMeasuresAndRemovesAPod() throws Exception {
        assumeTrue(Files.exists(Path.of("/var/run/docker.sock")), "needs Docker");
        var data = directory.resolve("data");
        var pki = new TestPki(directory);
        String cgroup;
        try (api;
                runtime) {
            try (var agent =
                    AgentUnderTest.start(
                            api,
                            data,
                            pki,
                            connect(),
                            "--kaptan.agent.pod-pids-limit=40",
                            "--kaptan.agent.reserved-memory=100MB")) {
                cgroup = startPod();
                assertThat(cgroup).matches(".*kubepods.*burstable.*pod.*");
                assertReservation(cgroup);
                assertMetrics(agent, pki, cgroup);
                assertLimitsOfTheSum();
                resize(cgroup, "500m", 96);
                resize(cgroup, "2", 64);

                api.delete("p");
                Polling.await(SOON)
                        .until(() ->
                                api.pod("p") == null
                                        && stats.details(cgroup) == null
                                        && runtime.sandboxes().isEmpty());
            } finally {
                removeLeftovers(data);
            }
        }
        assertThat(stats.details(Path.of(cgroup).getParent().toString())).isNull();
    }

    private String startPod() {
        Polling.await(SOON).until(() -> AgentUnderTest.node(api) != null);
        api.merge(
                api.client.nodes().withName(AgentUnderTest.NODE),
                "{\"spec\": {\"podCIDR\": \"%s\"}}".formatted(POD_CIDR));
        api.create(POD);
        Polling.await(SOON).until(() -> "Running".equals(api.pod("p").getStatus().getPhase()));
        assertThat(api.pod("p").getStatus().getAllocatedResources())
                .containsEntry("memory", new Quantity("20Mi"));
        return runtime.sandboxes().stream()
                .filter(each -> each.pod().name().equals("p"))
                .findFirst()
                .orElseThrow()
                .labels()
                .get(PodCgroups.PATH_LABEL);
    }

    private void assertReservation(String cgroup) {
        long expected = HostMemory.bytes() - (100 << 20);
        var kubepods = stats.details(Path.of(cgroup).getParent().getParent().toString());
        assertThat(kubepods.counters().memory().limitBytes())
                .isBetween(expected - 65_536, expected);
        assertThat(
                        AgentUnderTest.node(api)
                                .getStatus()
                                .getAllocatable()
                                .get("memory")
                                .getNumericalAmount()
                                .longValue())
                .isEqualTo(expected);
    }

    private static void assertMetrics(AgentUnderTest agent, TestPki pki, String cgroup)
            throws Exception {
        try (var http =
                HttpClient.newBuilder()
                        .sslContext(pki.client("kube-apiserver-kubelet-client"))
                        .build()) {
            var bodies = new ArrayList<String>();
            for (var path : List.of("/metrics/cadvisor", "/stats/summary")) {
                bodies.add(
                        http.send(
                                        HttpRequest.newBuilder(URI.create(agent.url(path))).build(),
                                        BodyHandlers.ofString())
                                .body());
            }
            assertThat(bodies.getFirst().lines())
                    .anyMatch(line ->
                            line.startsWith("container_spec_memory_limit_bytes{container=\"\"")
                                    && line.contains("id=\"" + cgroup + "\"")
                                    && line.contains(" " + (double) (48 << 20)));
            assertThat(bodies.getLast()).contains("\"process_count\":3");
        }
    }

    private void assertLimitsOfTheSum() {
        assertThat(sh("a", "dd if=/dev/zero of=/dev/shm/held bs=1M count=30").exitCode()).isZero();
        assertThat(sh("b", "exec dd if=/dev/zero of=/dev/null bs=30M count=1").exitCode())
                .isEqualTo(137);
        assertThat(
                        sh(
                                        "a",
                                        "rm /dev/shm/held; for i in $(seq 45); do sleep 2"
                                                + " >/dev/null 2>&1 & done")
                                .text())
                .contains("can't fork");
    }

    private ExecResult sh(String name, String script) {
        var container =
                runtime.containers().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        return runtime.exec(container.id(), List.of("sh", "-c", script), SOON);
    }

    private void resize(String cgroup, String cpu, long mebibytes) {
        var limits = Map.of("cpu", new Quantity(cpu), "memory", new Quantity(mebibytes + "Mi"));
        api.merge(
                api.pods("p").subresource("resize"),
                Serialization.asJson(
                        Map.of("spec", Map.of("resources", Map.of("limits", limits)))));

        Polling.await(SOON)
                .until(() -> api.pod("p").getStatus().getResources().getLimits().equals(limits));
        var counters = stats.details(cgroup).counters();
        assertThat(counters.memory().limitBytes()).isEqualTo(mebibytes << 20);
        assertThat(counters.cpu().quotaMicros())
                .isEqualTo(limits.get("cpu").getNumericalAmount().movePointRight(5).longValue());
        assertThat(api.pod("p").getStatus().getConditions())
                .noneMatch(each -> each.getType().startsWith("PodResize"));
    }

    private void removeLeftovers(Path data) throws IOException {
        for (var container : runtime.containers()) {
            runtime.stopContainer(container.id(), Duration.ZERO);
            runtime.removeContainer(container.id());
        }
        for (var sandbox : runtime.sandboxes()) {
            runtime.stopSandbox(sandbox.id());
            runtime.removeSandbox(sandbox.id());
        }
        runtime.removeNetwork();
        HostCgroups.remove(runtime, CgroupLayout.ofDataDir(data).root());
    }
}
