package dev.kaptan.exploration;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.ScriptedBehavior;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.ClusterBuilder;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.process.OperatorProgram;
import dev.kaptan.exploration.process.OutputTail;
import dev.kaptan.exploration.process.ProcessTestbeds;
import dev.kaptan.exploration.property.CheckSelection;
import dev.kaptan.exploration.property.PermissionRecorder;
import dev.kaptan.exploration.property.PropertyChecker;
import dev.kaptan.exploration.property.Scenarios;
import dev.kaptan.exploration.report.Baseline;
import dev.kaptan.exploration.report.ExplorationReport;
import dev.kaptan.exploration.run.Explorer;
import dev.kaptan.exploration.run.RunFailure;
import dev.kaptan.exploration.run.RunResult;
import dev.kaptan.exploration.run.RunSettings;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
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

    private static final ScriptedBehavior RUNNING =
            new ScriptedBehavior(SimulatedBehavior.runsForever(), true, null, null);

    /**
     * The cluster of each run.
     *
     * @param disabled components and controllers, as for {@link ClusterBuilder#disable}
     */
    public record ClusterOptions(KubernetesRelease release, int nodes, List<String> disabled) {

        /** Starts a cluster whose {@code kubernetes} Service advertises a port. */
        public TestCluster start(int port, PodScript script) {
            return new TestCluster(
                    clock -> InMemoryServerSettings.of(clock, port, true).with(release),
                    KaptanCluster.builder().nodes(nodes).disable(disabled),
                    script,
                    Clock.systemUTC());
        }
    }

    /**
     * Runs the checks. No process is left when it returns, or when the JVM is terminated.
     *
     * @param replayCommand returns the command that repeats the check with the given ID
     * @throws IllegalArgumentException if a manifest is rejected, or the operator does not get
     *     through the first scenario; the message ends with its last output
     */
    public ExplorationReport run(
            PropertyChecker.Progress progress,
            Baseline baseline,
            UnaryOperator<String> replayCommand)
            throws IOException {
        long start = System.nanoTime();
        var permissions = new PermissionRecorder();
        var jobsKeepRunning = new AtomicBoolean();
        PodScript script =
                (pod, container) ->
                        jobsKeepRunning.get() && container.role() == PodContainer.ContainerRole.MAIN
                                ? RUNNING
                                : PodScript.NONE.of(pod, container);
        try (var testbeds =
                new ProcessTestbeds(
                        program,
                        manifests,
                        settings,
                        port -> cluster.start(port, script),
                        permissions::attach)) {
            var scenarios = scenarios(testbeds);
            boolean generated = program.test() == null;
            if (generated && scenarios.endsWithItsJobs()) {
                jobsKeepRunning.set(true);
                scenarios = scenarios(testbeds);
            }
            var checker =
                    new PropertyChecker(scenarios, settings, selection, permissions, generated);
            if (jobsKeepRunning.get()) {
                checker.note(
                        PropertyChecker.NOT_CHECKED,
                        "what happens when Jobs complete: that finishes the samples, so their Pods"
                                + " kept running");
            }
            var results = checker.run(progress);
            return new ExplorationReport(
                    results,
                    checker.notes(),
                    testbeds.runs(),
                    Duration.ofNanos(System.nanoTime() - start),
                    baseline,
                    replayCommand);
        } catch (RunFailure rejected) {
            throw new IllegalArgumentException(rejected.getMessage(), rejected);
        }
    }

    private Scenarios scenarios(ProcessTestbeds testbeds) {
        var scenarios =
                new Scenarios(
                        new Explorer(testbeds, settings),
                        manifests,
                        program.test() != null,
                        selection.edits());
        requireExplorable(scenarios.firstRun());
        return scenarios;
    }

    private static void requireExplorable(RunResult first) {
        var failure = first.failure();
        boolean worked =
                first.lastStep().stream()
                        .anyMatch(each ->
                                each instanceof TimelineEntry.Write
                                        && each.client().equals(Caller.OPERATOR));
        if (failure == null ? worked : failure.reason() == RunFailure.Reason.NEVER_SETTLES) {
            return;
        }
        var reason =
                failure == null
                        ? "The operator changed nothing. It may hang, watch another namespace, or"
                                + " need further objects (--setup)."
                        : failure.getMessage();
        var output =
                first.diagnostics().isEmpty()
                        ? "It printed nothing."
                        : "Its last output:\n" + OutputTail.lastLines(first.diagnostics());
        throw new IllegalArgumentException(reason + "\n" + output, failure);
    }
}
