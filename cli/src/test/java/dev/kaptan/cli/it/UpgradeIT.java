package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the last revision without a version from the Git history, and takes over its cluster.
 * {@code -Dkaptan.previous=DIR} names a checkout of it that is already built.
 */
@Tag("robustness")
@NeedsEngine
class UpgradeIT {

    private static final String PREVIOUS = "cc8bf3a9";
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    @TempDir Path directory;

    private Path previousCheckout() throws IOException {
        var given = System.getProperty("kaptan.previous");
        if (given != null) {
            return Path.of(given);
        }
        var checkout = Files.createDirectory(directory.resolve("previous"));
        ExternalCommand.of(
                        "bash",
                        "-c",
                        "set -o pipefail; git archive \"$0\" | tar -x -C \"$1\"",
                        PREVIOUS,
                        checkout.toString())
                .in(TestCluster.ROOT)
                .run(TIMEOUT)
                .orThrow();
        return checkout;
    }

    private String kaptan(Path checkout, String command, String... arguments) {
        var words =
                new ArrayList<>(
                        List.of(
                                "./kaptan",
                                command,
                                "--data-dir",
                                directory.resolve("data").toString()));
        words.addAll(List.of(arguments));
        var environment =
                checkout.equals(TestCluster.ROOT)
                        ? LauncherIT.BUILT
                        : Map.of("KAPTAN_DIST", "", "KAPTAN_NO_AOT", "yes");
        return ExternalCommand.of(words.toArray(String[]::new))
                .in(checkout)
                .with(environment)
                .run(TIMEOUT)
                .orThrow();
    }

    private String containers(Path checkout) {
        kaptan(checkout, "kubectl", "rollout", "status", "deployment/hello", "--timeout=150s");
        return kaptan(
                checkout,
                "kubectl",
                "get",
                "pods",
                "-o",
                "jsonpath={.items[*].status.containerStatuses[0].containerID}");
    }

    @Test
    void keepsTheOptionsObjectsAndContainersOfThePreviousBuild() throws IOException {
        var previous = previousCheckout();
        var current = TestCluster.ROOT;
        var ports = FreePorts.find(2);
        try {
            kaptan(
                    previous,
                    "up",
                    "--nodes=2",
                    "--port=" + ports.api(),
                    "--state-port=" + ports.state());
            kaptan(
                    previous,
                    "kubectl",
                    "create",
                    "secret",
                    "generic",
                    "kept",
                    "--from-literal=a=b");
            kaptan(
                    previous,
                    "kubectl",
                    "create",
                    "deployment",
                    "hello",
                    "--image=kaptan.dev/hello:1",
                    "--replicas=2");
            var before = containers(previous);

            assertThat(kaptan(current, "restart"))
                    .contains(":" + ports.api(), "2 of 2 nodes ready");
            assertThat(
                            kaptan(
                                    current,
                                    "kubectl",
                                    "get",
                                    "secret",
                                    "kept",
                                    "-o",
                                    "jsonpath={.data.a}"))
                    .isEqualTo("Yg==");
            assertThat(containers(current)).isNotEmpty().isEqualTo(before);
            assertThat(kaptan(current, "kubeconfig")).contains("namespace: default");
        } finally {
            kaptan(current, "reset");
        }
    }
}
