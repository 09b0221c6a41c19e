package dev.kaptan.differential.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Recordings;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the node agent, on the in-memory runtime, with what the kubelet did in each scenario.
 */
class RecordedNodeTest {
    private final List<InMemoryNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(InMemoryNode::close);
    }

    @Seeded
    @TestFactory
    Stream<DynamicTest> everyDifferenceHasAStatedReason(@TempDir Path directory)
            throws IOException {
        var tests = new ArrayList<DynamicTest>();
        for (var recordings : Recordings.of("node")) {
            var release = recordings.release();
            var kubelet = new KubeletRecordings(recordings);
            var node =
                    new InMemoryNode(
                            Files.createDirectory(directory.resolve(release.toString())), release);
            nodes.add(node);
            for (var scenario :
                    NodeScenario.selected(Seeds.count(KubeletRecordings.COMMITTED_SEEDS))) {
                if (!scenario.needsEngine()) {
                    tests.add(
                            DynamicTest.dynamicTest(
                                    release + " " + scenario.name(),
                                    () ->
                                            AcceptedDifferences.requireExplained(
                                                    release,
                                                    scenario.compare(
                                                            release,
                                                            kubelet.require(scenario),
                                                            node.run(scenario)))));
                }
            }
        }
        return tests.stream();
    }

    @Test
    void everyWrittenScenarioIsRecorded() {
        for (var recordings : Recordings.of("node")) {
            var kubelet = new KubeletRecordings(recordings);
            assertThat(NodeScenario.written())
                    .as("missing for " + recordings)
                    .filteredOn(scenario -> kubelet.of(scenario).isEmpty())
                    .extracting(NodeScenario::name)
                    .isEmpty();
        }
    }

    @Test
    void shrinkingKeepsOnlyTheChoicesThatADifferenceNeeds() {
        var large =
                ScenarioGenerator.seeds(1, 200).stream()
                        .filter(scenario ->
                                scenario.title().matches(".*type=sidecar.*hook=preStop.*volume=.*"))
                        .findFirst()
                        .orElseThrow();

        var shrunk =
                ScenarioGenerator.shrink(
                        large, scenario -> scenario.title().matches(".*type=sidecar.*hook=.*"));

        assertThat(shrunk.title()).matches("type=sidecar hook=preStop\\S*");
    }
}
