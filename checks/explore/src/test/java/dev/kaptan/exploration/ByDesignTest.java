package dev.kaptan.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.exploration.judge.RunPlan;
import dev.kaptan.exploration.property.PropertyRules;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.report.Finding;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/** Asks the judge about what modeled operators may well do on purpose. */
class ByDesignTest {
    @ParameterizedTest
    @CsvSource({
        "PersistentVolumeClaim, Passed",
        "Secret, Failed",
        "Secret PersistentVolumeClaim, Noted",
        "Secret Service PersistentVolumeClaim, Failed"
    })
    void onlyAClaimAndItsSecretsMayOutliveTheSample(String kinds, String outcome) {
        var checker =
                new SeededRuns(run ->
                        Stream.of(kinds.split(" "))
                                .forEach(kind -> run.put(kind, SeededRuns.UNOWNED, "{}")))
                        .checker("cleans-up");

        assertThat(SeededRuns.explore(checker).getFirst().outcome().getClass().getSimpleName())
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"true, Noted, spec.memory", "false, Failed, spec.size"})
    void otherDefaultsThanANewSampleGetsAreANoteAndHideNoBug(
            boolean updates, String outcome, String field) {
        var checker =
                new SeededRuns(
                                run -> {
                                    if (run.step.matches("create|edit")) {
                                        run.setDefault("memory");
                                    }
                                    if (updates || !run.has("Service", "a")) {
                                        run.put(
                                                "Service",
                                                "a",
                                                "{spec: {size: %d, small: %s}}"
                                                        .formatted(
                                                                run.size(),
                                                                run.hasField("memory")));
                                    }
                                })
                        .checker("level-triggered");

        assertThat(SeededRuns.explore(checker).getFirst().outcome().toString())
                .startsWith(outcome)
                .contains(field);
    }

    @ParameterizedTest
    @CsvSource({"15, 0", "600, 1"})
    void anOperatorThatPollsGetsTheRequeueDelayToFinish(int seconds, int problems) {
        var runs =
                new SeededRuns(run -> {
                    run.status("{phase: Creating}");
                    if (run.waitsFor(Duration.ofSeconds(seconds))) {
                        run.put("Service", "a", "{}");
                        run.status("{phase: Running}");
                    }
                });
        var checker = runs.checker("survives-faults");
        var results = SeededRuns.explore(checker);

        assertThat(checker.firstRun().problems()).hasSize(problems);
        assertThat(Finding.of(results)).isEmpty();
        assertThat(runs.count(RunPlan.Purpose.AWAIT_COMPLETION)).isEqualTo(1);
    }

    @Test
    void runsWithoutACommonWriteSayThatNoFaultWasTried() {
        var checker =
                new SeededRuns(
                                run -> {
                                    run.put("Service", "a", "{}");
                                    run.writes = List.of("in-namespace-" + run.number);
                                })
                        .checker("survives-faults");

        assertThat(SeededRuns.explore(checker))
                .map(CheckResult::outcome)
                .contains(PropertyRules.NO_COMMON_WRITE);
    }

    @ParameterizedTest
    @CsvSource({"true, Noted", "false, Failed"})
    void aContainerMayKeepItsPullPolicyOnlyIfItsTagHasChanged(boolean retagged, String outcome) {
        var policies = new HashMap<Integer, Integer>();
        var checker =
                new SeededRuns(run ->
                        run.put(
                                "Pod",
                                "a",
                                "{spec: {containers: [{name: a, image: 'app:%d', imagePullPolicy: p%d}]}}"
                                        .formatted(
                                                retagged ? run.size() : 0,
                                                policies.computeIfAbsent(
                                                        run.number, any -> run.size()))))
                        .checker("level-triggered");

        assertThat(SeededRuns.explore(checker).getFirst().outcome().getClass().getSimpleName())
                .isEqualTo(outcome);
    }
}
