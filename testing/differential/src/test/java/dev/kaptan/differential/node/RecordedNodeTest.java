package dev.kaptan.differential.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Compares the node agent, on the in-memory runtime, with what the kubelet did in each scenario.
 */
class RecordedNodeTest {
    private static final KubeletRecordings KUBELET = new KubeletRecordings();

    private static InMemoryNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = new InMemoryNode(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Seeded
    @TestFactory
    Stream<DynamicTest> everyDifferenceHasAStatedReason() {
        return NodeScenario.selected(Seeds.count(KubeletRecordings.COMMITTED_SEEDS)).stream()
                .filter(scenario -> !scenario.needsEngine())
                .map(scenario ->
                        DynamicTest.dynamicTest(
                                scenario.name(),
                                () ->
                                        AcceptedDifferences.requireExplained(
                                                KubernetesRelease.V1_34,
                                                scenario.compare(
                                                        KUBELET.require(scenario),
                                                        node.run(scenario)))));
    }

    @Test
    void everyWrittenScenarioIsRecorded() {
        assertThat(NodeScenario.written())
                .filteredOn(scenario -> KUBELET.of(scenario).isEmpty())
                .extracting(NodeScenario::name)
                .isEmpty();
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
