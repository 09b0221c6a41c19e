package dev.kaptan.controller.podgc;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.PodFixtures;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

class PodGcPlannerTest {
    private final PodGcPlanner garbage = new PodGcPlanner(1);

    @Test
    void podsOfAMissingNodeAreDeletedOnlyAfterTheQuarantine() {
        var pods = List.of(PodFixtures.running("a", "lost"), PodFixtures.running("b", "there"));
        var nodes = nodes("there");
        var first = garbage.find(pods, nodes, NOW);
        assertThat(first.orphaned()).isEmpty();
        assertThat(first.nodesInQuarantine()).isTrue();

        var second = garbage.find(pods, nodes, NOW.plus(PodGcPlanner.QUARANTINE));
        assertThat(second.orphaned()).containsExactly(pods.getFirst());
    }

    @Test
    void aNodeThatReappearsRestartsTheQuarantine() {
        var pods = List.of(PodFixtures.running("a", "node"));
        garbage.find(pods, nodes(), NOW);
        garbage.find(pods, nodes("node"), NOW.plusSeconds(30));
        assertThat(garbage.find(pods, nodes(), NOW.plusSeconds(60)).orphaned()).isEmpty();
    }

    @Test
    void unscheduledTerminatingPodsAreDeleted() {
        var leaving = PodFixtures.terminating(PodFixtures.pending("a"));
        assertThat(
                        garbage.find(List.of(leaving, PodFixtures.pending("b")), nodes(), NOW)
                                .abandoned())
                .containsExactly(leaving);
    }

    @Test
    void theOldestTerminatedPodsBeyondTheThresholdAreDeleted() {
        var older = PodFixtures.phase(PodFixtures.running("older", "n"), "Succeeded");
        older.getMetadata().setCreationTimestamp("2025-01-01T00:00:00Z");
        var newer = PodFixtures.phase(PodFixtures.running("newer", "n"), "Failed");
        assertThat(garbage.find(List.of(newer, older), nodes("n"), NOW).finished())
                .containsExactly(older);
    }

    @Test
    void terminatingPodsAreDeletedOnlyFromANodeThatIsOutOfServiceAndNotReady() {
        var leaving = PodFixtures.terminating(PodFixtures.running("a", "n"));
        var pods = List.of(leaving, PodFixtures.running("b", "n"));
        var node = nodes("n").getFirst();
        assertThat(garbage.find(pods, List.of(node), NOW).abandoned()).isEmpty();

        var tainted =
                node.edit()
                        .withNewSpec()
                        .addNewTaint("NoExecute", "node.kubernetes.io/out-of-service", null, null)
                        .endSpec()
                        .build();
        assertThat(garbage.find(pods, List.of(tainted), NOW).abandoned()).containsExactly(leaving);

        var ready =
                tainted.edit()
                        .withNewStatus()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build();
        assertThat(garbage.find(pods, List.of(ready), NOW).abandoned()).isEmpty();
    }

    private static List<Node> nodes(String... names) {
        return Stream.of(names)
                .map(name ->
                        new NodeBuilder().withNewMetadata().withName(name).endMetadata().build())
                .toList();
    }
}
