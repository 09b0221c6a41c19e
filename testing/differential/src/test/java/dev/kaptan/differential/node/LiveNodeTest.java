package dev.kaptan.differential.node;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Difference;
import dev.kaptan.testing.TestParts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the node of {@code kaptan up}, on each engine, with what the kubelet did in each
 * scenario. Its periodic syncs are off, so a change that the agent misses is a difference.
 */
@Tag("nightly")
class LiveNodeTest {
    /** On a busy host, a delay may fall into another class. */
    private static final int ATTEMPTS = Integer.getInteger("kaptan.node.attempts", 3);

    private final KubeletRecordings kubelet = KubeletRecordings.newest();

    static Stream<String> engines() {
        return TestParts.select(List.of("embedded", "docker"));
    }

    @ParameterizedTest
    @MethodSource("engines")
    void everyDifferenceHasAStatedReason(String engine, @TempDir Path directory)
            throws IOException {

        try (var cluster = RealCluster.kaptan(directory, engine, kubelet.release())) {
            try (var node = new LiveNode(cluster.kubeconfig(), directory, false)) {
                var scenarios = NodeScenario.selected();
                var differences =
                        LiveNode.concurrently(
                                scenarios, scenario -> compare(scenario, node, engine));
                System.out.printf(
                        "%d of %d scenarios differ%n",
                        differences.stream().filter(found -> !found.isEmpty()).count(),
                        scenarios.size());
                AcceptedDifferences.requireExplained(
                        kubelet.release(), differences.stream().flatMap(List::stream).toList());
            }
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
                                            onEngine.compare(
                                                            kubelet.release(),
                                                            step,
                                                            recorded.get(step),
                                                            seen)
                                                    .isEmpty());
            var differences = onEngine.compare(kubelet.release(), recorded, observed);
            differences.forEach(
                    found -> System.out.println(found.caseName() + ": " + found.summary()));
            if (differences.isEmpty() || attempt == ATTEMPTS) {
                return differences;
            }
        }
    }
}
