package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.TestParts;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the commands of each how-to guide in one shell, as root on a new host without Docker and
 * without a way out. {@code -Dkaptan.guides=PATTERN} selects guides by their file names, and {@code
 * -Dkaptan.part=2/6} the second sixth of them.
 */
@Tag("nightly")
@EnabledIf("dev.kaptan.cli.it.ControlPlaneIT#canSimulateHosts")
class GuidesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The prerequisites of all guides: the command is installed, and kubectl uses its cluster. */
    private static final String PREAMBLE =
            """
            export PATH=$BUILD/bin:$PATH:/usr/local/lib/kaptan-test/etcd-3.5 DATA=$XDG_DATA_HOME/kaptan/default
            export KUBECONFIG=$DATA/kubeconfig
            sudo() { "$@"; }
            trap 'cd; for each in "$XDG_DATA_HOME"/kaptan/*/ ~/second; do kaptan reset --data-dir "$each" >/dev/null 2>&1 || true; done' EXIT
            set -euxo pipefail
            """;

    @TempDir private Path scratch;

    @TestFactory
    Stream<DynamicTest> everyCommandWorks() throws IOException {
        ExternalCommand.of("docker", "save", "--output", busybox(), "busybox:1.36")
                .run(TIMEOUT)
                .orThrow();
        var tests = new ArrayList<DynamicTest>();
        try (var pages = Files.list(LaunchedCluster.ROOT.resolve("docs/how-to"))) {
            for (var page : pages.sorted().toList()) {
                var name = page.getFileName().toString();
                var commands = DocumentedCommands.of(page);
                if (!commands.script().isEmpty()
                        && name.matches("(" + System.getProperty("kaptan.guides", ".*") + ").md")) {
                    tests.add(DynamicTest.dynamicTest(name, () -> run(name, commands)));
                }
            }
        }
        return TestParts.select(tests);
    }

    private String busybox() {
        return scratch.resolve("busybox.tar").toString();
    }

    private void run(String name, DocumentedCommands commands) throws IOException {
        var home = Files.createDirectory(scratch.resolve(name));
        var output =
                ExternalCommand.of(
                                LaunchedCluster.ROOT
                                        .resolve("testing/benchmarks/isolate")
                                        .toString(),
                                "bash",
                                "-c",
                                PREAMBLE + commands.script())
                        .in(home)
                        .with(
                                Map.of(
                                        "HOME", home.toString(),
                                        "XDG_DATA_HOME", home.resolve("data").toString(),
                                        "XDG_CACHE_HOME", scratch.resolve("cache").toString(),
                                        "BUILD", LaunchedCluster.DIST.toString(),
                                        "CHECKOUT", LaunchedCluster.ROOT.toString(),
                                        "BUSYBOX", busybox(),
                                        "KAPTAN_NO_AOT", "yes"))
                        .run(TIMEOUT)
                        .orThrow();
        if (!commands.expected().isEmpty()) {
            assertThat(output).as(name).containsSubsequence(commands.expected());
        }
    }
}
