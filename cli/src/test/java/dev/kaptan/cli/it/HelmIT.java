package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Installs the Helm chart as users do: a cluster inside a Kaptan cluster, with the chart's default
 * replica counts, in a namespace that enforces the {@code restricted} level.
 */
@Tag("robustness")
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#helmInstalled",
        disabledReason = "needs helm 3 or newer; tools/install-test-tools installs it")
class HelmIT {

    private static final Duration LONG = Duration.ofMinutes(30);

    private static final String IMAGE = "kaptan:helm-it";
    private static final String NEXT_IMAGE = "kaptan:helm-it-next";

    private static final String NAMESPACE =
            """
            apiVersion: v1
            kind: Namespace
            metadata:
              name: inside
              labels: {pod-security.kubernetes.io/enforce: restricted}
            """;

    @TempDir Path directory;

    @Test
    void anUpgradeReplacesEverythingAndLosesNoWrite() throws Exception {
        run("docker", Map.of(), "build", "--build-arg", "SOURCE=prebuilt", "-t", IMAGE, ".")
                .orThrow();
        LaunchedCluster.docker("tag", IMAGE, NEXT_IMAGE);
        try (var outer = LaunchedCluster.up(1)) {
            outer.apply(NAMESPACE).orThrow();
            int port = FreePorts.find(1).api();
            helm(
                    outer,
                    "install",
                    "inner",
                    "helm/kaptan",
                    "--set=image.tag=helm-it",
                    "--set=server=https://127.0.0.1:" + port,
                    "--wait",
                    "--timeout=25m");
            helm(outer, "test", "inner");
            var kubeconfig = kubeconfig(outer);
            runsADeployment(outer, kubeconfig, port);
            losesNoWriteWhileItIsUpgraded(outer, kubeconfig);
        } finally {
            LaunchedCluster.docker("rmi", "-f", IMAGE, NEXT_IMAGE);
        }
    }

    static void losesNoWriteWhileItIsUpgraded(LaunchedCluster outer, Path kubeconfig)
            throws InterruptedException {
        var address =
                outer.get(
                        "get",
                        "service",
                        "inner-gateway",
                        "--namespace=inside",
                        "-o",
                        "jsonpath={.spec.clusterIP}");
        try (var writer = ContinuousWriter.start(kubeconfig, "https://" + address + ":6443")) {
            writer.awaitMore();
            helm(
                    outer,
                    "upgrade",
                    "inner",
                    "helm/kaptan",
                    "--reuse-values",
                    "--set=image.tag=helm-it-next",
                    "--wait",
                    "--timeout=25m");
            TestCluster.eventually(
                    "all run the next image",
                    Duration.ofMinutes(5),
                    () -> images(outer),
                    images -> Set.copyOf(images).equals(Set.of(NEXT_IMAGE)));
            writer.awaitMore();
            writer.stop();
            System.out.println(writer.report());
            assertThat(writer.lost()).as("acknowledged and not there").isEmpty();
        }
        helm(outer, "test", "inner");
    }

    private Path kubeconfig(LaunchedCluster outer) throws IOException {
        var encoded =
                outer.get(
                        "get",
                        "secret",
                        "inner-admin-keys",
                        "--namespace=inside",
                        "-o",
                        "jsonpath={.data.kubeconfig}");
        return Files.write(directory.resolve("kubeconfig"), Base64.getDecoder().decode(encoded));
    }

    /** Connects as the chart's notes describe. */
    private static void runsADeployment(LaunchedCluster outer, Path kubeconfig, int port) {
        try (var forward =
                outer.kubectlInBackground(
                        "port-forward",
                        "--namespace=inside",
                        "service/inner-gateway",
                        port + ":6443")) {
            TestCluster.eventually(
                    "the inner cluster answers",
                    Duration.ofMinutes(2),
                    () -> inner(kubeconfig, "get", "nodes").exitCode() == 0);
            inner(kubeconfig, "create", "deployment", "web", "--image=web", "--replicas=3")
                    .orThrow();
            inner(kubeconfig, "rollout", "status", "deployment/web", "--timeout=300s").orThrow();
            assertThat(inner(kubeconfig, "get", "deployment", "web").orThrow()).contains("3/3");
            assertThat(forward.output()).contains("Forwarding from");
        }
    }

    private static List<String> images(LaunchedCluster outer) {
        var services = "app.kubernetes.io/component in (state,gateway,scheduler,controller)";
        var images =
                outer.get(
                        "get",
                        "pods",
                        "--namespace=inside",
                        "-l",
                        services,
                        "--field-selector=status.phase=Running",
                        "-o",
                        "jsonpath={.items[*].spec.containers[0].image}");
        return List.of(images.split(" "));
    }

    private static ExternalCommand.Result inner(Path kubeconfig, String... args) {
        return run("kubectl", Map.of("KUBECONFIG", kubeconfig.toString()), args);
    }

    private static void helm(LaunchedCluster cluster, String... args) {
        var settings =
                Map.of("KUBECONFIG", cluster.kubeconfig().toString(), "HELM_NAMESPACE", "inside");
        run(ExternalTools.helm(), settings, args).orThrow();
    }

    private static ExternalCommand.Result run(
            String tool, Map<String, String> settings, String... args) {
        var all = new ArrayList<>(List.of(tool));
        all.addAll(List.of(args));
        return ExternalCommand.of(all.toArray(String[]::new))
                .in(LaunchedCluster.ROOT)
                .with(settings)
                .run(LONG);
    }
}
