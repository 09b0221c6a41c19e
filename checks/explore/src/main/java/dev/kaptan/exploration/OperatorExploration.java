package dev.kaptan.exploration;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.ClusterBuilder;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.memory.RealNodes;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.process.OperatorProgram;
import dev.kaptan.exploration.process.ProcessTestbeds;
import dev.kaptan.exploration.property.CheckSelection;
import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.property.PropertyRules;
import dev.kaptan.exploration.property.Subject;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.report.ExplorationReport;
import dev.kaptan.exploration.run.Explorer;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.process.OutputTail;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.service.MonotonicClock;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What {@code kaptan explore} does: it runs a program as the operator, on a new cluster in memory
 * for each run, and checks the properties that every correct operator has.
 */
public record OperatorExploration(
        OperatorProgram program,
        OperatorManifests manifests,
        ClusterOptions cluster,
        RunSettings settings,
        CheckSelection selection) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** One thing that the operator lacks may hide another. */
    private static final int MAX_FIRST_RUNS = 8;

    /**
     * The cluster of each run.
     *
     * @param disabled components and controllers, as for {@link ClusterBuilder#disable}
     * @param realNodes replace the simulated nodes; null to keep those
     */
    public record ClusterOptions(
            KubernetesRelease release,
            int nodes,
            List<String> disabled,
            @Nullable RealNodes realNodes) {

        ClusterOptions with(int simulatedNodes) {
            return new ClusterOptions(release, simulatedNodes, disabled, realNodes);
        }

        /** Starts a cluster whose {@code kubernetes} Service advertises a port. */
        public TestCluster start(int port) {
            Function<Clock, InMemoryServerSettings> settings =
                    clock -> InMemoryServerSettings.of(clock, port, true).with(release);
            var builder = KaptanCluster.builder().disable(disabled);
            return realNodes == null
                    ? new TestCluster(settings, builder.nodes(nodes))
                    : new TestCluster(settings, builder, realNodes);
        }
    }

    /**
     * Runs the checks. No process is left when it returns.
     *
     * @param interrupted ends the exploration early, with the results so far
     * @param replayCommand returns the command that repeats the check with the given ID
     * @throws UserException if a manifest is rejected, or the operator does not get through the
     *     first scenario; the message ends with its last output
     */
    public ExplorationReport run(
            Progress progress,
            BooleanSupplier interrupted,
            Baseline baseline,
            UnaryOperator<String> replayCommand)
            throws IOException {

        var clock = new MonotonicClock();
        var start = clock.instant();
        boolean simulated = cluster.realNodes() == null;
        var surroundings = new Surroundings(manifests, cluster.nodes());
        for (int attempt = 1; ; attempt++) {
            var subject =
                    new Subject(
                            surroundings.manifests(),
                            program.test() != null,
                            !simulated,
                            selection);
            try (var testbeds = testbeds(surroundings)) {
                var checker =
                        new PropertyChecker(Explorer.on(testbeds, settings), subject, clock, start);
                BooleanSupplier isStopped =
                        () -> interrupted.getAsBoolean() || checker.isOutOfTime();
                var first = firstRun(checker, isStopped);
                var next =
                        attempt < MAX_FIRST_RUNS
                                ? surroundings.adaptedTo(first, simulated)
                                : surroundings;
                if (next.equals(surroundings)) {
                    requireExplorable(first, testbeds);
                    int jobs = testbeds.allowParallelRuns();
                    progress.firstRun(first, jobs);
                    var pool = new CheckPool(checker, progress, jobs, isStopped);
                    boolean finished = pool.run();
                    var results = results(pool, checker);
                    var notes = checker.notes(finished);
                    addUnfinished(notes, pool, interrupted.getAsBoolean());
                    boolean lacksFaults =
                            results.stream()
                                    .anyMatch(each ->
                                            each.outcome().equals(PropertyRules.NO_COMMON_WRITE));
                    if (lacksFaults) {
                        PropertyChecker.note(
                                notes,
                                PropertyRules.NOT_CHECKED,
                                PropertyRules.NO_COMMON_WRITE.reason());
                    }
                    testbeds.limitations()
                            .forEach(each -> PropertyChecker.note(notes, "This host", each));
                    surroundings
                            .assumptions()
                            .forEach(each -> PropertyChecker.note(notes, "Assumed", each));
                    return new ExplorationReport(
                            results,
                            checker.problems(),
                            surroundings.leftOut(),
                            !lacksFaults && hasChecked(results),
                            new ExplorationReport.Reach(
                                    pool.unreached(selection.properties()),
                                    selection.properties().contains(Property.SURVIVES_FAULTS)
                                            ? pool.count(Property.SURVIVES_FAULTS)
                                            : Integer.valueOf(0)),
                            notes,
                            checker.runs(),
                            checker.elapsed(),
                            baseline,
                            replayCommand);
                }
                progress.startsAgain(
                        added(surroundings.assumptions(), next.assumptions()),
                        added(surroundings.leftOut(), next.leftOut()));
                surroundings = next;
            }
        }
    }

    private ProcessTestbeds testbeds(Surroundings surroundings) throws IOException {
        return new ProcessTestbeds(
                program,
                surroundings.manifests(),
                settings,
                port -> surroundings.prepare(cluster.with(surroundings.nodes()).start(port)),
                cluster.realNodes());
    }

    private static List<String> added(List<String> before, List<String> after) {
        return after.stream().filter(each -> !before.contains(each)).toList();
    }

    /** Withdraws the passes if a later run has shown that the operator is stuck. */
    private static List<CheckResult> results(CheckPool pool, PropertyChecker checker) {
        boolean stuck = !checker.problems().isEmpty();
        return pool.results().stream()
                .map(each ->
                        stuck && each.outcome() instanceof Outcome.Passed
                                ? new CheckResult(each.check(), PropertyRules.STUCK, each.time())
                                : each)
                .toList();
    }

    private void addUnfinished(
            Map<String, List<String>> notes, CheckPool pool, boolean interrupted) {
        var reason = interrupted ? "the exploration was interrupted" : "the time was up";
        pool.unfinished(selection.properties())
                .forEach(each ->
                        PropertyChecker.note(
                                notes, PropertyRules.NOT_CHECKED, each + ", because " + reason));
    }

    /**
     * The properties without runs of their own pass even if nothing has run, so they count only
     * alone.
     */
    private boolean hasChecked(List<CheckResult> results) {
        boolean alone = selection.properties().stream().noneMatch(Property::hasOwnRuns);
        return results.stream()
                .anyMatch(each ->
                        (alone || each.property().hasOwnRuns())
                                && !(each.outcome() instanceof Outcome.Skipped));
    }

    private static FirstRun firstRun(PropertyChecker checker, BooleanSupplier isStopped) {
        try (var executor =
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("kaptan-first-run").factory())) {
            var run = executor.submit(checker::firstRun);
            while (!run.isDone()) {
                if (isStopped.getAsBoolean()) {
                    executor.shutdownNow();
                    throw new UserException(
                            "the exploration was stopped before its first run had ended");
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            return Explorer.resultOf(run);
        }
    }

    private static void requireExplorable(FirstRun first, ProcessTestbeds testbeds) {
        var reason = first.whyUnexplorable();
        if (reason == null) {
            return;
        }
        var failure = first.run().failure();
        var printed = first.run().trace().diagnostics();
        var lines = new ArrayList<>(List.of(reason));
        if (failure == null || failure.reason() != RunFailure.Reason.REJECTED) {
            lines.addAll(testbeds.hints());
            lines.add(
                    printed.isEmpty()
                            ? "It printed nothing."
                            : "Its last output:\n" + OutputTail.lastLines(printed));
        }
        throw new UserException(String.join("\n", lines), failure);
    }
}
