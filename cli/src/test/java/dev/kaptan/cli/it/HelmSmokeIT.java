package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The short form of {@link HelmIT}: one replica of each service, an image without AOT caches, and
 * no upgrade.
 */
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#helmInstalled",
        disabledReason = "needs helm 3 or newer; tools/install-test-tools installs it")
@Tag("nightly")
class HelmSmokeIT {

    @Test
    void theChartRunsAClusterWithItsOptionalFeatures(@TempDir Path directory) throws IOException {
        HelmRelease.buildImage("0.5");
        try (var outer = LaunchedCluster.up(1)) {
            var release = new HelmRelease(outer.kubeconfig(), "inner");
            outer.kubectl(
                            "apply",
                            "-f",
                            Path.of("src/test/resources/service-monitors.yaml")
                                    .toAbsolutePath()
                                    .toString())
                    .orThrow();
            outer.kubectl(
                            "wait",
                            "--for=condition=Established",
                            "crd/servicemonitors.monitoring.coreos.com")
                    .orThrow();
            release.kubectl(
                    "create", "secret", "generic", "client", "--from-literal=client-secret=s");

            var notes =
                    release.deploy("install", HelmRelease.ALL_FEATURES, HelmRelease.ONE_REPLICA);

            release.inner(directory, release.serviceUrl()).runsADeployment("web");
            assertThat(release.kubectl("logs", "deployment/inner-gateway"))
                    .containsPattern("(?m)^\\{.*audit.k8s.io/v1.*\"resource\":\"deployments\".*}$");
            theServiceMonitorFindsMetrics(release);
            connectsAsTheNotesSay(
                    notes,
                    Map.of(
                            "HOME",
                            directory.toString(),
                            "KUBECONFIG",
                            outer.kubeconfig().toString()));
            assertThat(release.helm("upgrade", "--reuse-values", "--set=state.replicas=3").all())
                    .contains("state.replicas cannot be changed after installation");
        } finally {
            LaunchedCluster.docker("rmi", "-f", HelmRelease.IMAGE);
        }
    }

    private static void connectsAsTheNotesSay(String notes, Map<String, String> environment) {
        var commands =
                notes.lines()
                        .filter(line -> line.startsWith("  ") && line.contains("kubectl"))
                        .map(line -> ExternalCommand.of("bash", "-c", line).with(environment))
                        .toList();
        var timeout = Duration.ofMinutes(1);
        commands.getFirst().run(timeout).orThrow();
        try (var forward = commands.get(1).start()) {
            forward.awaitOutput("Forwarding from 127.0.0.1:16443", timeout);
            assertThat(commands.get(2).run(timeout).orThrow()).contains("node-0");
        }
    }

    /**
     * Scrapes as the Prometheus Operator would configure it. No NetworkPolicy applies to a node.
     */
    private static void theServiceMonitorFindsMetrics(HelmRelease release) {
        var token = release.key("monitoring", "monitoring.token");
        var endpoints =
                release.kubectl(
                        "get",
                        "servicemonitor/inner",
                        "-o",
                        "jsonpath={range .spec.endpoints[*]}{.port},{.scheme},"
                                + "{.authorization.credentials.key}{'\\n'}{end}");
        assertThat(endpoints.lines())
                .hasSize(4)
                .allSatisfy(line -> {
                    var fields = line.split(",", -1);
                    var target =
                            release.kubectl(
                                    "get",
                                    "endpointslices",
                                    "--selector=kubernetes.io/service-name=inner-%s-metrics"
                                            .formatted(fields[0]),
                                    "-o",
                                    "jsonpath={..addresses[0]}:{..ports[0].port}");
                    var url =
                            (fields[1].isEmpty() ? "http" : fields[1])
                                    + "://"
                                    + target
                                    + "/metrics";
                    var header = "Authorization:" + (fields[2].isEmpty() ? "" : " Bearer " + token);
                    var scraped =
                            ExternalCommand.of("curl", "-sSk", "--noproxy", "*", "-H", header, url);
                    assertThat(scraped.run(Duration.ofMinutes(1)).all())
                            .as(url)
                            .contains("jvm_memory_used_bytes");
                });
    }
}
