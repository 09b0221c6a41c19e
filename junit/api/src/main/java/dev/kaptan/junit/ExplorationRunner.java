package dev.kaptan.junit;

import dev.kaptan.junit.internal.ExplorationBackend;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.InjectionPoint;
import dev.kaptan.junit.internal.IsolatedRuntime;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.junit.internal.RunSettings;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes the runs of one {@link Exploration}, and explains those that fail. */
final class ExplorationRunner {

    private static final String NO_FAULT = "without faults";

    private final Exploration settings;
    private final Exploration.Step test;
    private final String testClass;
    private final String testMethod;
    private @Nullable ExplorationBackend engine;
    private @Nullable Throwable referenceFailure;

    ExplorationRunner(Exploration settings, Exploration.Step test) {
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
     * The faults are listed lazily, so that the runs without faults count toward the first test.
     */
    Stream<DynamicTest> tests() {
        return Stream.concat(
                Stream.of(DynamicTest.dynamicTest(NO_FAULT, this::reference)),
                Stream.of(this).flatMap(ExplorationRunner::faultTests));
    }

    private synchronized ExplorationBackend reference() throws Throwable {
        if (referenceFailure != null) {
            throw referenceFailure;
        }
        try {
            if (engine == null) {
                engine =
                        IsolatedRuntime.provider()
                                .explore(
                                        IsolatedRuntime.callback(
                                                ExploredTest.Factory.class,
                                                () ->
                                                        IsolatedRuntime.callback(
                                                                ExploredTest.class, new Run())),
                                        new RunSettings(
                                                settings.quietPeriod,
                                                settings.timeout,
                                                settings.ignoredFields));
                report(engine.withoutFaults(), new InjectionPoint(NO_FAULT, NO_FAULT));
                if (engine.injectionPoints().isEmpty()) {
                    throw new AssertionError(
                            "The operator wrote nothing. It must use the connection that it is"
                                    + " started with, and the test must wait for its work.");
                }
            }
            return engine;
        } catch (Throwable failure) {
            referenceFailure = failure;
            throw failure;
        }
    }

    private Stream<DynamicTest> faultTests() {
        ExplorationBackend backend;
        try {
            backend = reference();
        } catch (Throwable reportedByTheFirstTest) {
            return Stream.empty();
        }
        var all = backend.injectionPoints();
        var selected =
                settings.replay == null
                        ? backend.injectionPoints(settings.budget)
                        : List.of(find(settings.replay, all));
        var tests =
                selected.stream()
                        .map(point ->
                                DynamicTest.dynamicTest(point.description(), () -> inject(point)));
        return settings.replay != null || selected.size() == all.size()
                ? tests
                : Stream.concat(tests, Stream.of(overBudget(all.size() - selected.size())));
    }

    /** An unknown ID is still tried, because its write may occur only in some runs. */
    private static InjectionPoint find(String id, List<InjectionPoint> points) {
        return points.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElse(new InjectionPoint(id, id));
    }

    private DynamicTest overBudget(int skipped) {
        var text =
                "%d more faults exceed the budget of %d runs".formatted(skipped, settings.budget);
        return DynamicTest.dynamicTest(
                text,
                () -> {
                    throw new TestAbortedException(text);
                });
    }

    private void inject(InjectionPoint fault) throws Throwable {
        report(reference().inject(fault.id()), fault);
    }

    private void report(ExplorationBackend.Outcome outcome, InjectionPoint fault) throws Throwable {
        var cause = outcome.cause();
        if (cause instanceof TestAbortedException) {
            throw cause;
        }
        Throwable failure =
                switch (outcome.result()) {
                    case PASSED -> null;
                    case NOT_INJECTED -> throw notInjected(fault);
                    case TEST_FAILS ->
                            cause == null ? new AssertionError(outcome.problem()) : cause;
                    case NOT_DETERMINISTIC ->
                            new AssertionError(
                                    "The outcome is not deterministic: a run ended differently"
                                        + " although no fault was injected. This is a race in the"
                                        + " operator, or the test does not wait for it. To exclude"
                                        + " a field, use ignoring(kind, path).\n"
                                            + outcome.problem(),
                                    cause);
                    case FAULT_FAILS -> explain(fault, outcome, "");
                    case FAULT_FAILS_SOMETIMES ->
                            explain(
                                    fault,
                                    outcome,
                                    "\n"
                                        + "A second run with this fault passed, so timing matters"
                                        + " too.");
                };
        if (failure != null) {
            if (!outcome.diagnostics().isEmpty()) {
                failure.addSuppressed(new ClusterDiagnostics(outcome.diagnostics()));
            }
            throw failure;
        }
    }

    private Throwable notInjected(InjectionPoint fault) throws Throwable {
        var problem = "the write did not occur in this run: " + fault.id();
        return settings.replay == null
                ? new TestAbortedException(problem)
                : new AssertionError(
                        problem
                                + "\nThe faults are:\n  "
                                + reference().injectionPoints().stream()
                                        .map(InjectionPoint::id)
                                        .collect(Collectors.joining("\n  ")));
    }

    private AssertionError explain(
            InjectionPoint fault, ExplorationBackend.Outcome outcome, String remark) {
        var replay =
                ClusterDiagnostics.isGradle()
                        ? "add .replay(\"%s\") to the exploration".formatted(fault.id())
                        : "mvn test -Dtest='%s#%s' -Dkaptan.replay=%s"
                                .formatted(testClass, testMethod, fault.id());
        return new AssertionError(
                "Fault: %s\n%s%s\nTo replay: %s"
                        .formatted(fault.description(), outcome.problem(), remark, replay),
                outcome.cause());
    }

    /** A new cluster, on which the setup steps have run. */
    private final class Run implements ExploredTest {

        private final Kaptan cluster = Kaptan.start(settings.options);
        private final ClusterRule redirection = DefaultClientConfig.attach(cluster);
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
            test.run(cluster);
        }

        @Override
        public String diagnostics(@Nullable String fault) {
            var name = testClass + "." + testMethod + (fault == null ? "" : "." + fault);
            return String.valueOf(
                    ClusterDiagnostics.of(cluster, "default", start, name).getMessage());
        }

        @Override
        public void close() {
            try (cluster) {
                redirection.close();
            }
        }
    }
}
