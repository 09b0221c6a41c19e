package dev.kaptan.differential.node;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Recordings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Runs the scenarios on upstream's kubelet and records their outcomes. It fails if the agent
 * differs in memory, and names the smallest generated scenario that still does.
 */
@Tag("nightly")
class KubeletComparisonTest {
    /** A busy kubelet is late, or merges two statuses. A real difference shows in each attempt. */
    private static final int ATTEMPTS = Integer.getInteger("kaptan.node.attempts", 3);

    private static final int MAX_SHRUNK = Integer.getInteger("kaptan.node.shrunk", 5);

    private final KubeletRecordings recordings = new KubeletRecordings(Recordings.ofUpstream());
    private LiveNode kubelet;
    private InMemoryNode memory;

    @Test
    void everyDifferenceHasAStatedReason(@TempDir Path directory) throws IOException {
        var running = System.getProperty("kaptan.node.kubeconfig");
        try (var upstream =
                running == null
                        ? RealCluster.upstream(directory)
                        : new RealCluster(Path.of(running), () -> {})) {
            compare(upstream.kubeconfig(), directory);
        }
    }

    private void compare(Path kubeconfig, Path directory) throws IOException {
        try (var live = new LiveNode(kubeconfig, directory, true);
                var inMemory = new InMemoryNode(directory, recordings.release())) {
            kubelet = live;
            memory = inMemory;
            var scenarios = NodeScenario.selected().stream().filter(this::needsRun).toList();
            var differences = LiveNode.concurrently(scenarios, this::compare);
            System.out.printf(
                    "%d of %d scenarios differ%n",
                    differences.stream().filter(found -> !found.isEmpty()).count(),
                    scenarios.size());
            IntStream.range(0, scenarios.size())
                    .filter(i ->
                            !differences.get(i).isEmpty()
                                    && scenarios.get(i).file().equals(ScenarioGenerator.FILE))
                    .limit(MAX_SHRUNK)
                    .forEach(i ->
                            System.out.printf(
                                    "%s shrinks to %s%n",
                                    scenarios.get(i).name(),
                                    ScenarioGenerator.shrink(
                                                    scenarios.get(i),
                                                    smaller -> !compare(smaller).isEmpty())
                                            .title()));
            AcceptedDifferences.requireExplained(
                    recordings.release(), differences.stream().flatMap(List::stream).toList());
        }
    }

    /** {@code -Dkaptan.node.resume} skips the scenarios whose recordings the agent agrees with. */
    private boolean needsRun(NodeScenario scenario) {
        return System.getProperty("kaptan.node.resume") == null
                || recordings
                        .of(scenario)
                        .filter(recorded ->
                                scenario.needsEngine()
                                        || scenario.compare(
                                                        recordings.release(),
                                                        recorded,
                                                        memory.run(scenario))
                                                .isEmpty())
                        .isEmpty();
    }

    private List<Difference> compare(NodeScenario scenario) {
        if (scenario.needsEngine()) {
            recordings.offer(scenario, kubelet.run(scenario, step -> null));
            return List.of();
        }
        var kaptan = memory.run(scenario);
        List<Difference> fewest = null;
        for (int attempt = 0;
                attempt < ATTEMPTS && (fewest == null || !fewest.isEmpty());
                attempt++) {
            // The agent in memory cannot tell when a changed source has reached the files.
            var observed =
                    kubelet.run(
                            scenario,
                            step ->
                                    scenario.steps().get(step).changesSource()
                                            ? null
                                            : seen ->
                                                    scenario.compare(
                                                                    recordings.release(),
                                                                    step,
                                                                    seen,
                                                                    kaptan.get(step))
                                                            .isEmpty());
            var differences = scenario.compare(recordings.release(), observed, kaptan);
            differences.stream()
                    .limit(1)
                    .forEach(
                            first -> System.out.println(first.caseName() + ": " + first.summary()));
            if (fewest == null || differences.size() < fewest.size()) {
                fewest = differences;
                recordings.offer(scenario, observed);
            }
        }
        return fewest;
    }
}
