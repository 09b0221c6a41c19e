package dev.kaptan.differential.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Recordings;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.stream.Stream;

/** Compares Kaptan's controllers and scheduler with what upstream's did in some scenarios. */
class RecordedScenariosTest {
    /** See {@link LiveComparison} for why a scenario may need a second attempt. */
    private static final int ATTEMPTS = 3;

    private static KaptanRunner kaptan;

    @BeforeAll
    static void start() {
        kaptan = new KaptanRunner();
        kaptan.run(Scenario.SETUP);
    }

    @AfterAll
    static void stop() {
        kaptan.close();
    }

    @TestFactory
    Stream<DynamicTest> everyDifferenceHasAStatedReason() {
        return ScenarioRecording.selection().stream()
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> replay(scenario)));
    }

    private static void replay(Scenario scenario) {
        var upstream =
                ScenarioRecording.fromLines(
                        new Recordings(KubernetesRelease.V1_34)
                                .read(ScenarioRecording.name(scenario)));
        assertThat(upstream).as("recorded steps").hasSameSizeAs(scenario.steps());
        var differences = scenario.compare(upstream, kaptan.run(scenario));
        for (int done = 1; done < ATTEMPTS && !differences.isEmpty(); done++) {
            differences = scenario.compare(upstream, kaptan.run(scenario));
        }
        AcceptedDifferences.requireExplained(KubernetesRelease.V1_34, differences);
    }

    @Test
    void everyScenarioParsesAndCanRunBesideTheOthers() {
        var scenarios = Scenario.byFile().stream().flatMap(List::stream).toList();

        assertThat(scenarios)
                .hasSizeGreaterThanOrEqualTo(200)
                .noneMatch(scenario -> scenario.countsNodes() && scenario.createsNodes());
    }
}
