package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import java.time.Duration;

/**
 * Tests that a cluster admits the Helm chart's objects, with the chart's default replica counts.
 * The nodes are simulated, so no service runs; {@link HelmIT} covers that.
 */
@Tag("nightly")
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#helmInstalled",
        disabledReason = "needs helm 3 or newer; tools/install-test-tools installs it")
class HelmChartAdmissionIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    void aNamespaceThatEnforcesTheRestrictedLevelAdmitsAllPods() {
        try (var cluster = LaunchedCluster.up(1, "--engine", "simulated")) {
            var release = new HelmRelease(cluster.kubeconfig(), "inner");
            var installed = release.helm("install");
            installed.orThrow();
            assertThat(installed.all()).doesNotContain("would violate PodSecurity");
            // three store members; two each of API servers, schedulers and controllers; a node; and
            // the Job
            TestCluster.eventually(
                    "all Pods are there",
                    TIMEOUT,
                    () ->
                            cluster.get(
                                    "get",
                                    "pods",
                                    "--namespace=inside",
                                    "-o",
                                    "jsonpath={.items[*].metadata.name}"),
                    names -> names.split(" ").length == 11);
            release.helm("upgrade", "--set=loggingFormat=json").orThrow();

            var etcd = "--set=externalEtcd.endpoints={http://etcd:2379}";
            assertThat(release.helm("upgrade", etcd).errors())
                    .contains(
                            "objects are in its own store, and would be lost on an external etcd");
            release.helm("upgrade", etcd, "--set=storeMigrated=true").orThrow();
            assertThat(release.helm("upgrade", "--reset-values").errors())
                    .contains("objects are in an external etcd");
        }
    }
}
