package dev.kaptan.differential.node;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Difference;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares the node of {@code kaptan up}, on each engine, with what the kubelet did in each
 * scenario. Its periodic syncs are off, so a change that the agent misses is a difference.
 */
@Tag("nightly")
class LiveNodeTest {
    /** On a busy host, a delay may fall into another class. */
    private static final int ATTEMPTS = Integer.getInteger("kaptan.node.attempts", 3);

    private static final Duration COMMAND = Duration.ofMinutes(10);

    /** The containerd on which the kubelet was recorded. */
    private static final String ENGINES =
            System.getenv()
                    .getOrDefault("KAPTAN_TEST_ENGINES", "/usr/local/lib/kaptan-test/engines");

    private final KubeletRecordings kubelet = new KubeletRecordings();

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "docker"})
    void everyDifferenceHasAStatedReason(String engine, @TempDir Path directory)
            throws IOException {
        Assumptions.assumeTrue(
                System.getProperty("kaptan.node.engine", engine).equals(engine),
                "another engine is selected");
        var data = directory.resolve("cluster");
        try {
            kaptan(
                            data,
                            "up",
                            "--engine=" + engine,
                            "--port=" + FreePort.any(),
                            "--state-port=" + FreePort.any())
                    .orThrow();
            if (engine.equals("embedded")) {
                var image = directory.resolve("busybox.tar").toString();
                ExternalCommand.of("docker", "save", "-o", image, "busybox:1.36")
                        .run(COMMAND)
                        .orThrow();
                kaptan(data, "load", image).orThrow();
            }
            try (var node = new LiveNode(data.resolve("kubeconfig"), directory, false)) {
                var scenarios = NodeScenario.selected();
                var differences =
                        LiveNode.concurrently(
                                scenarios, scenario -> compare(scenario, node, engine));
                System.out.printf(
                        "%d of %d scenarios differ%n",
                        differences.stream().filter(found -> !found.isEmpty()).count(),
                        scenarios.size());
                AcceptedDifferences.requireExplained(
                        differences.stream().flatMap(List::stream).toList());
            }
        } finally {
            kaptan(data, "reset");
        }
    }

    private List<Difference> compare(NodeScenario scenario, LiveNode node, String engine) {
        var recorded = kubelet.require(scenario);
        var onEngine =
                new NodeScenario(
                        scenario.file(),
                        scenario.title() + " on " + engine,
                        scenario.needsEngine(),
                        scenario.steps());
        for (int attempt = 1; ; attempt++) {
            var observed =
                    node.run(
                            scenario,
                            step ->
                                    seen ->
                                            onEngine.compare(step, recorded.get(step), seen)
                                                    .isEmpty());
            var differences = onEngine.compare(recorded, observed);
            differences.forEach(
                    found -> System.out.println(found.caseName() + ": " + found.summary()));
            if (differences.isEmpty() || attempt == ATTEMPTS) {
                return differences;
            }
        }
    }

    private static ExternalCommand.Result kaptan(Path data, String... command) {
        var root = Path.of("../..").toAbsolutePath().normalize();
        var distribution =
                root.resolve(System.getenv().getOrDefault("KAPTAN_DIST", "cli/target/kaptan"));
        var arguments =
                Stream.of(List.of("./kaptan"), List.of(command), List.of("--data-dir=" + data))
                        .flatMap(List::stream);
        return ExternalCommand.of(arguments.toArray(String[]::new))
                .in(root)
                .with(
                        Map.of(
                                "PATH",
                                String.join(":", ENGINES, System.getenv("PATH"), ENGINES + "/cni"),
                                "KAPTAN_DIST",
                                distribution.toString(),
                                "KAPTAN_AGENT_SYNCFREQUENCY",
                                "0",
                                "KAPTAN_NO_AOT",
                                "1"))
                .run(COMMAND);
    }
}
