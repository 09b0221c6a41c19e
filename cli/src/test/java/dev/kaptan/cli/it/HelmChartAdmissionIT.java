package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import java.time.Duration;
import java.util.Map;

/**
 * Tests that a cluster admits the Helm chart's objects, with the chart's default replica counts.
 * The nodes are simulated, so no service runs; {@link HelmIT} covers that.
 */
@Tag("robustness")
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#helmInstalled",
        disabledReason = "needs helm 3 or newer; tools/install-test-tools installs it")
class HelmChartAdmissionIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String NAMESPACE =
            """
            apiVersion: v1
            kind: Namespace
            metadata:
              name: inside
              labels:
                pod-security.kubernetes.io/enforce: restricted
                pod-security.kubernetes.io/warn: restricted
            """;

    @Test
    void aNamespaceThatEnforcesTheRestrictedLevelAdmitsAllPods() {
        try (var cluster = LaunchedCluster.up(1, "--engine", "simulated")) {
            cluster.apply(NAMESPACE).orThrow();
            var installed = helm(cluster, "install", "inner", "helm/kaptan");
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
            helm(cluster, "upgrade", "inner", "helm/kaptan", "--set=loggingFormat=json").orThrow();
        }
    }

    private static ExternalCommand.Result helm(LaunchedCluster cluster, String... args) {
        var all = new String[args.length + 1];
        all[0] = ExternalTools.helm();
        System.arraycopy(args, 0, all, 1, args.length);
        var settings =
                Map.of("KUBECONFIG", cluster.kubeconfig().toString(), "HELM_NAMESPACE", "inside");
        return ExternalCommand.of(all).in(LaunchedCluster.ROOT).with(settings).run(TIMEOUT);
    }
}
