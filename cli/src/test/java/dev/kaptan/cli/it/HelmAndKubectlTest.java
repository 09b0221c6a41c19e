package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.cli.cluster.InProcessCluster;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.ExternalCommand;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Tests {@code helm} and {@code kubectl} with default settings against an in-memory cluster with
 * controllers and a node.
 */
@Tag("nightly")
class HelmAndKubectlTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String CHART =
            Path.of("src/test/resources/shop-chart").toAbsolutePath().toString();

    @TempDir static Path directory;
    private static InProcessCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(ExternalTools.helmInstalled(), "helm or kubectl is missing");
        cluster =
                InProcessCluster.scripted(directory.resolve("data"), HelmAndKubectlTest::behaviour);
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static SimulatedBehavior behaviour(ContainerSpec container) {
        return container.name().equals("migration")
                ? SimulatedBehavior.exits(0, Duration.ofMillis(100))
                : SimulatedBehavior.runsForever();
    }

    private static String run(String... args) {
        var home = directory.toString();
        return ExternalCommand.of(args)
                .with(Map.of("KUBECONFIG", cluster.kubeconfig().toString(), "HOME", home))
                .run(LONG)
                .orThrow();
    }

    private static Deployment web() {
        return cluster.client().apps().deployments().inNamespace("default").withName("a-web").get();
    }

    private static Job migration() {
        return cluster.client()
                .batch()
                .v1()
                .jobs()
                .inNamespace("default")
                .withName("a-migration")
                .get();
    }

    /** Asserts the state that {@code --wait} should have waited for. */
    private static void assertServed(int replicas, String image) {
        assertThat(web().getStatus().getReadyReplicas()).isEqualTo(replicas);
        assertThat(web().getStatus().getUpdatedReplicas()).isEqualTo(replicas);
        assertThat(web().getSpec().getTemplate().getSpec().getContainers().getFirst().getImage())
                .isEqualTo(image);
        assertThat(migration().getStatus().getSucceeded()).isEqualTo(1);
    }

    @Test
    void helmManagesAChartThroughItsWholeLifecycle() {
        assertThat(run(ExternalTools.helm(), "install", "a", CHART, "--wait"))
                .contains("STATUS: deployed");
        assertServed(2, "example.org/shop:1");
        assertThat(run("kubectl", "get", "tariffs", "-o", "jsonpath={.items[*].spec.percent}"))
                .isEqualTo("19");
        var first = migration().getMetadata().getUid();

        assertThat(
                        run(
                                ExternalTools.helm(),
                                "upgrade",
                                "a",
                                CHART,
                                "--wait",
                                "--set=replicas=3,tag=2"))
                .contains("REVISION: 2");
        assertServed(3, "example.org/shop:2");
        assertThat(migration().getMetadata().getUid()).as("the job ran again").isNotEqualTo(first);

        assertThat(run(ExternalTools.helm(), "rollback", "a", "1", "--wait"))
                .contains("Rollback was a success");
        assertServed(2, "example.org/shop:1");
        assertThat(run(ExternalTools.helm(), "history", "a").lines())
                .hasSize(4)
                .last()
                .asString()
                .contains("3");

        assertThat(run(ExternalTools.helm(), "uninstall", "a", "--wait")).contains("uninstalled");
        assertThat(web()).isNull();
        assertThat(run("kubectl", "get", "tariffs", "-o", "name")).isEmpty();
        assertThat(run("kubectl", "get", "crd", "tariffs.shop.example.com", "-o", "name"))
                .as("helm leaves definitions, with which all objects would go")
                .isNotEmpty();
    }

    @Test
    void kubectlDebugsARunningPod() {
        run("kubectl", "run", "web", "--image=example.org/web:1");
        run("kubectl", "wait", "--for=condition=Ready", "pod/web", "--timeout=4m");
        run(
                "kubectl",
                "debug",
                "web",
                "--image=example.org/tools:1",
                "--target=web",
                "--container=tools",
                "--",
                "sleep",
                "1000");
        var state = "jsonpath={.status.ephemeralContainerStatuses[0].state}";
        TestCluster.eventually(
                "the debugger runs",
                LONG,
                () -> run("kubectl", "get", "pod", "web", "-o", state),
                shown -> shown.contains("running"));
        var container = cluster.client().pods().inNamespace("default").withName("web").get();
        assertThat(container.getSpec().getEphemeralContainers())
                .singleElement()
                .satisfies(debugger -> {
                    assertThat(debugger.getName()).isEqualTo("tools");
                    assertThat(debugger.getTargetContainerName()).isEqualTo("web");
                });
    }
}
