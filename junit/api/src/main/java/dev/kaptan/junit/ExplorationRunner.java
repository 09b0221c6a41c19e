package dev.kaptan.junit;

import dev.kaptan.junit.internal.ExplorationBackend;
import dev.kaptan.junit.internal.ExplorationSettings;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.IsolatedRuntime;
import dev.kaptan.junit.internal.ManifestText;
import dev.kaptan.junit.internal.Registration;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Executes the runs of one {@link Exploration}, and explains those that fail. */
final class ExplorationRunner {

    private static final String NO_FAULT = "without faults";

    private final Exploration settings;
    private final Exploration.@Nullable Step test;
    private final String testClass;
    private final String testMethod;
    private @Nullable ExplorationBackend engine;
    private ExplorationBackend.@Nullable Outcome firstRun;
    private @Nullable Throwable setupFailure;

    ExplorationRunner(Exploration settings, Exploration.@Nullable Step test) {
        this.settings = settings;
        this.test = test;
        var factory =
                StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                        .walk(frames ->
                                frames.takeWhile(frame ->
                                                !frame.getClassName().startsWith("org.junit."))
                                        .filter(ExplorationRunner::isTestFactory)
                                        .findFirst());
        testClass =
                factory.map(frame -> frame.getClassName().replaceAll(".*\\.", "")).orElse("CLASS");
        testMethod = factory.map(StackWalker.StackFrame::getMethodName).orElse("METHOD");
    }

    private static boolean isTestFactory(StackWalker.StackFrame frame) {
        return Stream.of(frame.getDeclaringClass().getDeclaredMethods())
                .anyMatch(method ->
                        method.getName().equals(frame.getMethodName())
                                && AnnotationSupport.isAnnotated(method, TestFactory.class));
    }

    /**
     * The checks of a property are listed only when those before them have run. JUnit takes an
     * iterator, which a second {@code flatMap} would make eager.
     */
    Stream<DynamicTest> tests() {
        return Stream.concat(
                Stream.of(DynamicTest.dynamicTest(NO_FAULT, this::reportFirstRun)),
                Stream.iterate(0, i -> i < properties().size(), i -> i + 1)
                        .flatMap(i -> checks(Objects.requireNonNull(engine), properties().get(i))));
    }

    private synchronized void start() {
        if (firstRun != null || setupFailure != null) {
            return;
        }
        try {
            engine =
                    IsolatedRuntime.provider()
                            .explore(
                                    IsolatedRuntime.callback(
                                            ExploredTest.Factory.class,
                                            () ->
                                                    IsolatedRuntime.callback(
                                                            ExploredTest.class, new Run())),
                                    engineSettings());
            firstRun = engine.firstRun();
        } catch (IOException | RuntimeException | Error failure) {
            setupFailure = failure;
        }
    }

    private ExplorationSettings engineSettings() throws IOException {
        var files =
                new ExplorationSettings.Files(
                        settings.samples.isEmpty() ? List.of() : read(settings.manifests),
                        read(settings.samples),
                        settings.sequence.stream().map(ExplorationRunner::read).toList(),
                        read(settings.rbac),
                        settings.baseline == null ? "" : ManifestLocator.text(settings.baseline));
        return new ExplorationSettings(
                files,
                new ExplorationSettings.Selection(
                        settings.only,
                        settings.skipped,
                        settings.replay,
                        settings.budget,
                        settings.edits,
                        settings.time),
                new ExplorationSettings.Timing(
                        settings.quietPeriod, settings.timeout, settings.requeueDelay),
                settings.ignoredFields,
                test != null);
    }

    private static List<ManifestText> read(List<String> locations) {
        return locations.stream().flatMap(each -> ManifestLocator.read(each).stream()).toList();
    }

    /** It also fails if no check can pass, so that a stuck operator does not look correct. */
    private void reportFirstRun() throws Throwable {
        start();
        if (setupFailure != null) {
            throw setupFailure;
        }
        var outcome = Objects.requireNonNull(firstRun);
        var cause = outcome.cause();
        if (outcome.result() != ExplorationBackend.Result.PASSED) {
            throw withDiagnostics(
                    cause == null ? new AssertionError(outcome.message()) : cause, outcome);
        }
    }

    private List<String> properties() {
        start();
        return engine == null
                        || firstRun == null
                        || firstRun.result() == ExplorationBackend.Result.FAILED
                ? List.of()
                : engine.properties();
    }

    private Stream<DynamicTest> checks(ExplorationBackend backend, String property) {
        ExplorationBackend.Checks checks;
        try {
            checks = backend.checks(property);
        } catch (IllegalArgumentException unknownCheck) {
            return Stream.of(throwing(property, unknownCheck));
        }
        var tests =
                checks.ids().stream()
                        .map(id -> DynamicTest.dynamicTest(id, () -> report(backend.run(id))));
        return checks.leftOut().isEmpty()
                ? tests
                : Stream.concat(
                        tests,
                        Stream.of(
                                throwing(
                                        checks.leftOut(),
                                        new TestAbortedException(checks.leftOut()))));
    }

    private static DynamicTest throwing(String name, RuntimeException thrown) {
        return DynamicTest.dynamicTest(
                name,
                () -> {
                    throw thrown;
                });
    }

    private void report(ExplorationBackend.Outcome outcome) throws Throwable {
        if (outcome.cause() instanceof TestAbortedException aborted) {
            throw aborted;
        }
        if (outcome.result() == ExplorationBackend.Result.ABORTED) {
            throw new TestAbortedException(outcome.message());
        }
        if (outcome.result() == ExplorationBackend.Result.FAILED) {
            throw withDiagnostics(
                    new AssertionError(
                            outcome.message() + replayLine(outcome.replay()), outcome.cause()),
                    outcome);
        }
    }

    private static Throwable withDiagnostics(
            Throwable failure, ExplorationBackend.Outcome outcome) {
        if (!outcome.diagnostics().isEmpty()) {
            failure.addSuppressed(new ClusterDiagnostics(outcome.diagnostics()));
        }
        return failure;
    }

    private String replayLine(String id) {
        if (id.isEmpty()) {
            return "";
        }
        return "\nTo replay: "
                + (ClusterDiagnostics.isGradle()
                        ? "add .replay(\"%s\") to the exploration".formatted(id)
                        : "mvn test -Dtest='%s#%s' -Dkaptan.replay=%s"
                                .formatted(
                                        testClass,
                                        testMethod,
                                        id.contains("[") ? "'" + id + "'" : id));
    }

    /** A new cluster, on which the setup steps have run. */
    private final class Run implements ExploredTest {

        private final Kaptan cluster = Kaptan.startAttached(settings.options);
        private final ExploredCluster explored;
        private final long start;

        Run() {
            try {
                explored = cluster.backend.forExploration();
                for (var step : settings.setup) {
                    step.run(cluster);
                }
                start = cluster.backend.timelinePosition();
            } catch (RuntimeException | Error failure) {
                close();
                throw failure;
            } catch (Throwable failure) {
                close();
                throw new IllegalStateException("the setup of a run failed: " + failure, failure);
            }
        }

        @Override
        public ExploredCluster cluster() {
            return explored;
        }

        @Override
        public Registration startOperator(String url) {
            var connection = new ClusterConnection(cluster, "operator", url, "default");
            try {
                var operator =
                        DefaultClientConfig.withUrl(url, () -> settings.operator.start(connection));
                return () -> stop(operator);
            } catch (Exception e) {
                throw new IllegalStateException("the operator did not start: " + e, e);
            }
        }

        private static void stop(AutoCloseable operator) {
            try {
                operator.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void test() throws Throwable {
            Objects.requireNonNull(test).run(cluster);
        }

        @Override
        public String diagnostics(String run) {
            var name = testClass + "." + testMethod + "." + run;
            return String.valueOf(
                    ClusterDiagnostics.of(cluster, "default", start, name).getMessage());
        }

        @Override
        public void close() {
            cluster.close();
        }
    }
}
