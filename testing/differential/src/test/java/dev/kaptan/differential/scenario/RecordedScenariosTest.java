package dev.kaptan.differential.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Recordings;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

/** Compares Kaptan's controllers and scheduler with what upstream's did in some scenarios. */
@ParameterizedClass
@MethodSource("releases")
class RecordedScenariosTest {
    /** See {@link LiveComparison} for why a scenario may need a second attempt. */
    private static final int ATTEMPTS = 3;

    private static KaptanRunner kaptan;

    @Parameter private Recordings recordings;

    static List<Recordings> releases() {
        return Recordings.of("scenarios");
    }

    @BeforeParameterizedClassInvocation
    static void start(Recordings recordings) {
        kaptan = new KaptanRunner(recordings.release());
        kaptan.run(Scenario.SETUP);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        kaptan.close();
    }

    /** An earlier release replays only what it did differently from the newer ones. */
    @TestFactory
    Stream<DynamicTest> everyDifferenceHasAStatedReason() {
        return ScenarioRecording.selection().stream()
                .filter(scenario ->
                        !recordings.ownLines(ScenarioRecording.name(scenario)).isEmpty())
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> replay(scenario)));
    }

    private void replay(Scenario scenario) {
        var release = recordings.release();
        var upstream =
                ScenarioRecording.fromLines(recordings.read(ScenarioRecording.name(scenario)));
        assertThat(upstream).as("recorded steps").hasSameSizeAs(scenario.steps());
        var differences = scenario.compare(release, upstream, kaptan.run(scenario));
        for (int done = 1; done < ATTEMPTS && !differences.isEmpty(); done++) {
            differences = scenario.compare(release, upstream, kaptan.run(scenario));
        }
        AcceptedDifferences.requireExplained(release, differences);
    }

    @Test
    void everyScenarioParsesAndCanRunBesideTheOthers() {
        var scenarios = Scenario.byFile().stream().flatMap(List::stream).toList();

        assertThat(scenarios)
                .hasSizeGreaterThanOrEqualTo(200)
                .noneMatch(scenario -> scenario.countsNodes() && scenario.createsNodes());
    }
}
