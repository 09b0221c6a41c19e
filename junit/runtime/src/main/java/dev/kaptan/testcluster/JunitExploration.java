package dev.kaptan.testcluster;

import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.PropertyChecker;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunPlan;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.exploration.manifest.ManifestFiles;
import dev.kaptan.exploration.manifest.OperatorInstaller;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.property.Check;
import dev.kaptan.exploration.property.CheckSelection;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Outcome.Failed;
import dev.kaptan.exploration.property.Outcome.Noted;
import dev.kaptan.exploration.property.Outcome.Passed;
import dev.kaptan.exploration.property.Outcome.Skipped;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.property.Subject;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.run.Explorer;
import dev.kaptan.exploration.run.OperatorInstance;
import dev.kaptan.exploration.run.Testbed;
import dev.kaptan.junit.internal.ExplorationBackend;
import dev.kaptan.junit.internal.ExplorationSettings;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.ManifestText;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.MonotonicClock;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Gives JUnit the checks of {@code kaptan explore}, for an operator in this JVM. */
final class JunitExploration implements ExplorationBackend {
    private static final Outcome PASSED = new Outcome(Result.PASSED, "", "", null, "");
    private static final String OUT_OF_TIME = "the time was up";

    private final OperatorManifests manifests;
    private final PropertyChecker checker;
    private final Baseline baseline;
    private final Map<String, Check> checks = new ConcurrentHashMap<>();

    /** JUnit may still execute the checks of one property when it asks for those of the next. */
    private final ReadWriteLock running = new ReentrantReadWriteLock(true);

    /**
     * @param urls returns the URL at which a client is the given caller
     */
    record Cluster(TestCluster cluster, Function<Caller, String> urls)
            implements ExploredTest.ExploredCluster {}

    JunitExploration(ExploredTest.Factory tests, ExplorationSettings settings) {
        var files = settings.files();
        manifests = manifests(files);
        baseline = Baseline.parse(files.baseline());
        var chosen = settings.selection();
        var selection =
                new CheckSelection(
                        CheckSelection.properties(
                                chosen.only(),
                                chosen.skipped(),
                                settings.hasTest(),
                                !files.rbac().isEmpty()),
                        chosen.replay(),
                        chosen.budget(),
                        chosen.edits(),
                        chosen.time());
        var timing = settings.timing();
        var explorer =
                Explorer.on(
                        () -> testbed(tests.start()),
                        new RunSettings(
                                timing.quietPeriod(),
                                timing.timeout(),
                                timing.requeueDelay(),
                                settings.ignoredFields()));
        checker =
                new PropertyChecker(
                        explorer,
                        new Subject(manifests, settings.hasTest(), false, selection),
                        new MonotonicClock());
    }

    private static OperatorManifests manifests(ExplorationSettings.Files files) {
        try {
            var crds =
                    parse(files.manifests()).stream()
                            .filter(each -> each.kind().equals("CustomResourceDefinition"))
                            .toList();
            return OperatorManifests.of(
                    new OperatorManifests.Sources(
                            crds,
                            List.of(),
                            parse(files.samples()),
                            files.then().stream().map(JunitExploration::parse).toList(),
                            parse(files.rbac()),
                            List.of(),
                            List.of(),
                            "default"));
        } catch (ManifestException invalid) {
            throw new IllegalArgumentException(invalid.getMessage());
        }
    }

    private static List<Manifest> parse(List<ManifestText> files) {
        return files.stream()
                .flatMap(each -> ManifestFiles.parse(each.name(), each.text()).stream())
                .toList();
    }

    private Testbed testbed(ExploredTest run) {
        var testbed = new JunitTestbed(run, manifests.roles().user());
        try {
            new OperatorInstaller(manifests, "", "").installObjects(testbed.cluster());
            return testbed;
        } catch (RuntimeException e) {
            run.close();
            throw e;
        }
    }

    @Override
    public Outcome firstRun() {
        var first = checker.firstRun();
        var failure = first.run().failure();
        var reason = failure == null ? first.whyUnexplorable() : failure.getMessage();
        if (reason != null) {
            return new Outcome(
                    Result.FAILED,
                    reason,
                    "",
                    failure == null ? null : failure.getCause(),
                    first.run().trace().diagnostics());
        }
        return first.problems().isEmpty()
                ? PASSED
                : new Outcome(
                        Result.ABORTED,
                        "The operator did not get through its work, so no check will pass:\n"
                                + String.join("\n", first.problems()),
                        "",
                        null,
                        "");
    }

    @Override
    public List<String> properties() {
        return Stream.of(Property.values()).map(Property::id).toList();
    }

    @Override
    public Checks checks(String id) {
        var property = Property.of(id);
        if (!property.hasOwnRuns()) {
            running.writeLock().lock();
            running.writeLock().unlock();
        }
        try {
            var selected = checker.checks(property);
            selected.forEach(each -> checks.put(each.id(), each));
            int more = checker.overBudget(property);
            return new Checks(
                    selected.stream().map(Check::id).toList(),
                    more == 0 ? "" : "%d more checks of %s exceed the budget".formatted(more, id));
        } catch (CancellationException outOfTime) {
            return new Checks(
                    List.of(), "%s was not checked, because %s".formatted(id, OUT_OF_TIME));
        }
    }

    @Override
    public Outcome run(String id) {
        running.readLock().lock();
        try {
            return outcome(checker.run(Objects.requireNonNull(checks.get(id))));
        } catch (CancellationException outOfTime) {
            return aborted(OUT_OF_TIME);
        } finally {
            running.readLock().unlock();
        }
    }

    private Outcome outcome(CheckResult result) {
        return switch (result.outcome()) {
            case Passed passed -> PASSED;
            case Skipped(var reason) -> aborted(reason);
            case Noted(var text) -> aborted(text);
            case Failed failed when result.isAcceptedBy(baseline) ->
                    aborted("the baseline accepts: " + failed.title());
            case Failed failed -> {
                var failure = failed.run().failure();
                var message =
                        "%s\n%sTo accept it, add this line to the baseline: %s"
                                .formatted(
                                        failed.title(),
                                        failed.details().indent(2),
                                        result.keyOf(failed));
                yield new Outcome(
                        Result.FAILED,
                        message,
                        result.check().replay(),
                        failure == null ? null : failure.getCause(),
                        failed.run().trace().diagnostics());
            }
        };
    }

    private static Outcome aborted(String reason) {
        return new Outcome(Result.ABORTED, reason, "", null, "");
    }

    @Override
    public void close() {}

    private record JunitTestbed(ExploredTest run, User operatorUser) implements Testbed {
        @Override
        public TestCluster cluster() {
            return ((Cluster) run.cluster()).cluster();
        }

        @Override
        public OperatorInstance newOperator(Caller caller) {
            return new OperatorInstance() {
                private volatile Registration running = () -> {};

                @Override
                public void start(Consumer<RunFailure> exited) {
                    try {
                        running = run.startOperator(((Cluster) run.cluster()).urls().apply(caller));
                    } catch (RuntimeException e) {
                        throw new RunFailure(
                                RunFailure.Reason.DOES_NOT_START,
                                String.valueOf(e.getMessage()),
                                e);
                    }
                }

                @Override
                public void close() {
                    running.close();
                }
            };
        }

        @Override
        public void test(Runnable healthCheck) throws Throwable {
            run.test();
        }

        @Override
        public String diagnostics(RunPlan.Key plan, boolean failed) {
            var injection = plan.injection();
            return failed
                    ? run.diagnostics(
                            plan.scenario().name()
                                    + "."
                                    + (injection == null
                                            ? Integer.toHexString(plan.scenario().hashCode())
                                            : injection.fault().id()))
                    : "";
        }

        @Override
        public void close() {
            run.close();
        }
    }
}
