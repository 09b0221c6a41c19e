package dev.kaptan.exploration;

import static dev.kaptan.exploration.SeededRuns.FAULT;
import static dev.kaptan.exploration.SeededRuns.OTHER_FAULT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.exploration.SeededRuns.Run;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunPlan.Purpose;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.report.Finding;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** Asks the judge about the histories of modeled operators. */
class JudgeTest {
    private static final String READY = "{conditions: [{type: Ready, status: 'True'}]}";

    private SeededRuns runs;
    private PropertyChecker checker;
    private List<CheckResult> results;

    private void explore(String only, Consumer<Run> operator) {
        runs = new SeededRuns(operator);
        checker = only.isEmpty() ? runs.checker() : runs.checker(only.split(","));
        results = SeededRuns.explore(checker);
    }

    private Outcome outcome(String id) {
        return results.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow()
                .outcome();
    }

    private List<String> findings() {
        return Finding.of(results).stream()
                .map(each ->
                        each.first().id()
                                + ": "
                                + each.failure().title()
                                + "\n"
                                + each.failure().details())
                .toList();
    }

    private static void correct(Run run) {
        run.put("Service", "a", "{spec: {size: %d}}".formatted(run.size()));
        run.status(READY);
    }

    @Test
    void aCorrectOperatorPassesEveryCheck() {
        explore("", JudgeTest::correct);

        assertThat(results)
                .filteredOn(each -> !each.id().equals("cleans-up:namespace"))
                .hasSizeGreaterThan(9)
                .allSatisfy(
                        each -> assertThat(each.outcome()).as(each.id()).isEqualTo(Outcome.PASSED));
        assertThat(runs.count(Purpose.OBSERVE)).as("runs that last a whole timeout").isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void passwordsCountersOrdersAndNamesThatVaryAreNoFinding(long seed) {
        var random = new SplittableRandom(seed);
        explore(
                "survives-faults",
                run -> {
                    if (run.step.equals("create")) {
                        run.put(
                                "Secret",
                                "a",
                                "{data: {password: '%x'}}".formatted(random.nextLong()));
                        run.put(
                                "ConfigMap",
                                "a",
                                "{data: {tries: '%d', zones: %s}}"
                                        .formatted(
                                                random.nextInt(3),
                                                random.nextBoolean() ? "a b" : "b a"));
                        run.put(
                                "Job",
                                seed % 2 == 0 ? "a-" + random.nextInt(10_000, 99_999) : "a",
                                "{}");
                    }
                    correct(run);
                });

        assertThat(findings()).isEmpty();
        assertThat(checker.notes(true).toString()).contains("Secret default/a: data.password");
    }

    @Test
    void aFaultIsBlamedAfterThreeRunsWithoutItAndOneMoreWithIt() {
        explore(
                "survives-faults",
                run -> {
                    if (run.fault() && run.step.equals("create")) {
                        run.put("ConfigMap", "leak", "{}");
                    }
                    correct(run);
                });

        assertThat(findings())
                .singleElement()
                .asString()
                .containsSubsequence(
                        FAULT,
                        "ConfigMap default/leak: expected 0, found 1",
                        "also after a restart");
        assertThat(outcome(OTHER_FAULT)).isInstanceOf(Outcome.Failed.class);
        assertThat(
                        runs.plans.stream()
                                .map(each -> each.key().purpose())
                                .dropWhile(each -> each != Purpose.INJECT))
                .containsExactly(
                        Purpose.INJECT,
                        Purpose.REPEAT,
                        Purpose.REPEAT,
                        Purpose.REPEAT,
                        Purpose.CONFIRM,
                        Purpose.INJECT,
                        Purpose.INJECT,
                        Purpose.INJECT);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 1", "3, 0", "3, 1", "3, 2"})
    void aBugThatNeedsNoFaultIsNotBlamedOnOne(int period, int phase) {
        explore(
                "survives-faults",
                run -> {
                    correct(run);
                    if (run.number % period != phase) {
                        run.put("ConfigMap", "a", "{}");
                    }
                });

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("deterministic:")
                .contains("ConfigMap default/a");
    }

    @Test
    void aProblemOfOneRunIsANote() {
        explore(
                "survives-faults",
                run -> {
                    if (!run.fault() || run.plan.key().ordinal() > 0) {
                        correct(run);
                    }
                });

        assertThat(outcome(FAULT)).isInstanceOf(Outcome.Noted.class);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aValueThatWasWrongBeforeTheFaultIsARace() {
        explore(
                "survives-faults",
                run -> {
                    run.put(
                            "ConfigMap",
                            "a",
                            run.plan.key().purpose() == Purpose.INJECT
                                            && run.plan.key().scenario().name().equals("create")
                                    ? "{data: {peer: none}}"
                                    : "{data: {peer: b}}");
                    run.fault();
                    correct(run);
                });

        assertThat(findings())
                .singleElement()
                .asString()
                .contains("before any fault", "data.peer")
                .doesNotContain("restart after a\n");
    }

    @Test
    void aClaimThatIsDeletedAndCreatedAgainIsFoundAlthoughTheStateIsRight() {
        explore(
                "survives-faults",
                run -> {
                    run.put("PersistentVolumeClaim", "a", "{}");
                    if (run.fault()) {
                        run.delete("PersistentVolumeClaim", "a");
                        run.put("PersistentVolumeClaim", "a", "{}");
                    }
                });

        assertThat(findings())
                .singleElement()
                .asString()
                .contains("PersistentVolumeClaim default/a: was deleted and created again");
    }

    private static Consumer<Run> repairingAfter(Duration requeue) {
        return run -> {
            if (!run.step.equals("damage") || run.waitsFor(requeue)) {
                correct(run);
                run.put("Secret", "a", "{}");
            }
        };
    }

    @Test
    void whatARequeueRepairsIsNoFinding() {
        explore("heals", repairingAfter(Duration.ofSeconds(30)));

        assertThat(results).hasSize(3).allMatch(each -> each.outcome().equals(Outcome.PASSED));
        assertThat(runs.count(Purpose.AWAIT_REQUEUE)).isEqualTo(1);
        assertThat(checker.notes(true).toString()).contains("after up to 30s");
    }

    @Test
    void aMessageSaysHowLongItsOwnRunHasWaited() {
        explore("heals", repairingAfter(Duration.ofHours(10)));

        assertThat(findings()).hasSize(1);
        assertThat(((Outcome.Failed) outcome("heals:delete:Service/default/a")).details())
                .endsWith("left it so for 1m0s. A restart repairs it.");
        assertThat(((Outcome.Failed) outcome("heals:delete:Secret/default/a")).details())
                .endsWith("left it so for 10s. A restart repairs it.");
        assertThat(runs.count(Purpose.AWAIT_REQUEUE)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {conditions: [{type: Ready, status: 'False'}]}            | started                                        | conditions[Ready].status stays "False"
                    {conditions: [{type: Degraded, status: 'True'}]}          | started                                        | conditions[Degraded].status stays "True"
                    {phase: Done}                                             | "error": "panic: nil map [recovered]"          | logs a panic: nil map
                    {lastError: no such node}                                 | started                                        | status.lastError stays
                    {phase: Initializing}                                     | started                                        | status.phase stays "Initializing"
                    {phase: Done}                                             | dial tcp 10.244.0.3:9999: i/o timeout          | cannot reach its simulated Pods
                    {phase: Done}                                             | dial tcp: lookup a.default on ::1: no such host | cannot reach its simulated Pods
                    {conditions: [{type: NoWarnings, status: 'False'}]}       | a.default.svc timeoutSeconds=5                                  |
                    {conditions: [{type: PodsNotReady, status: 'False'}]}     | serving at a.default.svc                       |
                    """)
    void anOperatorThatIsStuckPassesNothing(String status, String output, String problem) {
        explore(
                "survives-faults,heals",
                run -> {
                    if (run.step.equals("create")) {
                        run.put("Service", "a", "{}");
                    }
                    run.status(status);
                    run.output = output;
                });

        if (problem == null) {
            assertThat(outcome(FAULT)).isEqualTo(Outcome.PASSED);
            assertThat(findings()).hasSize(1);
        } else {
            assertThat(checker.firstRun().problems()).singleElement().asString().contains(problem);
            assertThat(results).noneMatch(each -> each.outcome().equals(Outcome.PASSED));
            assertThat(findings()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"not supported, Noted", "changes are ignored, Noted", "in progress, Failed"})
    void aRefusalThatTheStatusExplainsIsANote(String message, String outcome) {
        explore(
                "level-triggered",
                run -> {
                    if (run.plan.key().scenario().name().equals("revert")
                            && run.step.matches("revert|restart")) {
                        run.status(
                                "{conditions: [{type: Ready, status: 'False', message: %s}]}"
                                        .formatted(message));
                    } else {
                        correct(run);
                    }
                });

        assertThat(outcome("level-triggered:revert:Cache/a:spec.size").getClass().getSimpleName())
                .isEqualTo(outcome);
    }

    @Test
    void aHashOfTheGenerationIsANote() {
        explore(
                "level-triggered",
                run -> {
                    correct(run);
                    run.put(
                            "StatefulSet",
                            "a",
                            "{metadata: {annotations: {input: '%s'}}}"
                                    .formatted(
                                            run.step.equals("edit") ? "5d1e0c77ab" : "90aa41f3c2"));
                });

        assertThat(outcome("level-triggered:edit:Cache/a:spec.size"))
                .isInstanceOf(Outcome.Noted.class);
        assertThat(outcome("level-triggered:revert:Cache/a:spec.size")).isEqualTo(Outcome.PASSED);
        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "5d1e0c77ab, true",
        "sha256:5d1e0c77ab, true",
        "'2027-01-01T10:00:00Z', true",
        "blue, false"
    })
    void anAnnotationThatOnlyAnEditAddsIsNoFindingIfItMarksTheChange(String value, boolean marks) {
        explore(
                "level-triggered",
                run -> {
                    correct(run);
                    if (run.step.equals("edit")) {
                        run.put(
                                "StatefulSet",
                                "a",
                                "{metadata: {annotations: {input: '%s'}}}".formatted(value));
                    } else if (!run.has("StatefulSet", "a")) {
                        run.put("StatefulSet", "a", "{}");
                    }
                });

        assertThat(findings()).hasSize(marks ? 0 : 1);
    }

    @Test
    void anOperatorThatTriesToReachItsPodsOnlyInALaterRunIsStuckToo() {
        explore(
                "heals",
                run -> {
                    correct(run);
                    run.output = run.number > 3 ? "dial tcp 10.244.0.3:6379: i/o timeout" : "";
                });

        assertThat(checker.firstRun().problems()).isEmpty();
        assertThat(checker.problems()).singleElement().asString().contains("10.244.0.3:6379");
    }

    @ParameterizedTest
    @CsvSource({"deployment.kubernetes.io/revision, 0", "owner, 1"})
    void aRestartMayDropWhatAControllerPutsBack(String annotation, int findings) {
        explore(
                "idle",
                run ->
                        run.put(
                                "Deployment",
                                "a",
                                run.step.equals("restart")
                                        ? "{}"
                                        : "{metadata: {annotations: {%s: '1'}}}"
                                                .formatted(annotation)));

        assertThat(findings()).hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({"Initializing, 0", "Done, 1"})
    void theStatusOfAnOperatorThatIsStuckMayVary(String phase, int findings) {
        explore(
                "survives-faults",
                run ->
                        run.status(
                                "{phase: %s, step: %s}"
                                        .formatted(phase, run.fault() ? "first" : "second")));

        assertThat(findings()).hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "8, 1"})
    void anOperatorThatKeepsLookingForAKindIsStuck(int errors, int problems) {
        explore(
                "idle",
                run -> {
                    correct(run);
                    run.output =
                            "err=\"no matches for kind \\\"Route\\\" in version \\\"example.com/v1\\\"\"\n"
                                    .repeat(errors);
                });

        assertThat(checker.firstRun().problems())
                .hasSize(problems)
                .allMatch(each -> each.contains("kind Route in example.com/v1"));
    }

    @Test
    void anEditThatIsNotLevelTriggeredStillGetsItsFaults() {
        explore(
                "survives-faults",
                run -> {
                    if (run.step.startsWith("create")) {
                        correct(run);
                    }
                });

        assertThat(runs.plans)
                .filteredOn(each -> each.key().scenario().name().equals("edit"))
                .isNotEmpty();
        assertThat(outcome("survives-faults:edit:restart-after:a")).isEqualTo(Outcome.PASSED);
    }

    @Test
    void aCrashCountsAgainstAStepOnlyIfItRepeats() {
        explore(
                "idle",
                run -> {
                    if (run.step.equals("restart") && run.plan.key().ordinal() == 0) {
                        throw new RunFailure(
                                RunFailure.Reason.EXITS, "The operator exited with code 2.");
                    }
                    correct(run);
                });

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("deterministic:restart")
                .contains("exited with code 2");
    }

    @Test
    void anOperatorThatNeverEndsTheSameIsGivenUp() {
        explore("", run -> run.put("ConfigMap", "x".repeat(run.number), "{}"));

        assertThat(findings()).isNotEmpty().allMatch(each -> each.startsWith("deterministic:"));
    }

    @Test
    void whenTheTimeIsUpOnlyWhatNeedsNoRunIsDecided() {
        runs = new SeededRuns(JudgeTest::correct);
        runs.time = 4;
        checker = runs.checker("idle", "heals");
        var idle = checker.checks(Property.IDLE);
        checker.run(idle.getLast());

        assertThat(checker.run(idle.getFirst()).outcome()).isEqualTo(Outcome.PASSED);
        assertThatThrownBy(() -> checker.run(checker.checks(Property.HEALS).getFirst()))
                .isInstanceOf(CancellationException.class);
        assertThat(runs.plans).hasSize(4);
    }

    @Test
    void aStepKeepsItsFaultsIfItVariesOnlyBeforeAnother() {
        explore(
                "survives-faults",
                run -> {
                    correct(run);
                    run.put(
                            "ConfigMap",
                            "a",
                            "{data: {tries: '%d'}}"
                                    .formatted(
                                            run.plan.key().scenario().name().equals("delete")
                                                    ? 2
                                                    : 1));
                });

        assertThat(outcome(FAULT)).isEqualTo(Outcome.PASSED);
    }

    @Test
    void twoCrashesAfterAWrongStateAreAFinding() {
        explore(
                "survives-faults",
                run -> {
                    if (!run.fault()) {
                        correct(run);
                    } else if (run.plan.key().ordinal() > 0) {
                        throw new RunFailure(
                                RunFailure.Reason.EXITS, "The operator exited with code 2.");
                    }
                });

        assertThat(((Outcome.Failed) outcome(FAULT)).details()).contains("exited with code 2");
    }
}
