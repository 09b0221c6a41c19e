package dev.kaptan.controller.podgc;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.PodFixtures;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

class PodGcPlannerTest {
    private final PodGcPlanner garbage = new PodGcPlanner(1);

    @Test
    void podsOfAMissingNodeAreDeletedOnlyAfterTheQuarantine() {
        var pods = List.of(PodFixtures.running("a", "lost"), PodFixtures.running("b", "there"));
        var nodes = Set.of("there");
        var first = garbage.find(pods, nodes, NOW);
        assertThat(first.orphaned()).isEmpty();
        assertThat(first.nodesInQuarantine()).isTrue();

        var second = garbage.find(pods, nodes, NOW.plus(PodGcPlanner.QUARANTINE));
        assertThat(second.orphaned()).containsExactly(pods.getFirst());
    }

    @Test
    void aNodeThatReappearsRestartsTheQuarantine() {
        var pods = List.of(PodFixtures.running("a", "node"));
        garbage.find(pods, Set.of(), NOW);
        garbage.find(pods, Set.of("node"), NOW.plusSeconds(30));
        assertThat(garbage.find(pods, Set.of(), NOW.plusSeconds(60)).orphaned()).isEmpty();
    }

    @Test
    void unscheduledTerminatingPodsAreDeleted() {
        var leaving = PodFixtures.terminating(PodFixtures.pending("a"));
        assertThat(
                        garbage.find(List.of(leaving, PodFixtures.pending("b")), Set.of(), NOW)
                                .unscheduled())
                .containsExactly(leaving);
    }

    @Test
    void theOldestTerminatedPodsBeyondTheThresholdAreDeleted() {
        var older = PodFixtures.phase(PodFixtures.running("older", "n"), "Succeeded");
        older.getMetadata().setCreationTimestamp("2025-01-01T00:00:00Z");
        var newer = PodFixtures.phase(PodFixtures.running("newer", "n"), "Failed");
        assertThat(garbage.find(List.of(newer, older), Set.of("n"), NOW).finished())
                .containsExactly(older);
    }
}
