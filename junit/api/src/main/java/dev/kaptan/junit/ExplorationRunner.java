package dev.kaptan.junit;

import dev.kaptan.junit.internal.FinalState;
import dev.kaptan.junit.internal.InjectionPoint;
import dev.kaptan.junit.internal.IsolatedRuntime;
import dev.kaptan.junit.internal.OperatorRun;
import dev.kaptan.junit.internal.RunSettings;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Executes the runs of one {@link Exploration}, and explains those that fail. */
final class ExplorationRunner {

    private static final String NO_FAULT = "without faults";

    private record Outcome(FinalState state, List<InjectionPoint> points) {}

    private final Exploration settings;
    private final Exploration.Step test;
    private final String testClass;
    private final String testMethod;
    private @Nullable Outcome reference;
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

    private synchronized Outcome reference() throws Throwable {
        if (referenceFailure != null) {
            throw referenceFailure;
        }
        try {
            if (reference == null) {
                reference = recordReference();
            }
            return reference;
        } catch (Throwable failure) {
            referenceFailure = failure;
            throw failure;
        }
    }

    /** Keeps the writes that occur in both runs. The others depend on timing. */
    private Outcome recordReference() throws Throwable {
        var first = run(null, null);
        var second = run(null, first.state());
        if (first.points().isEmpty()) {
            throw new AssertionError(
                    "The operator wrote nothing. It must use the connection that it is started"
                            + " with, and the test must wait for its work.");
        }
        var both = first.points().stream().filter(second.points()::contains).toList();
        return new Outcome(first.state(), both);
    }

    private Stream<DynamicTest> faultTests() {
        Outcome expected;
        try {
            expected = reference();
        } catch (Throwable reportedByTheFirstTest) {
            return Stream.empty();
        }
        var all =
                settings.replay == null
                        ? expected.points()
                        : List.of(find(settings.replay, expected));
        int runs = Math.min(all.size(), settings.budget);
        var tests =
                IntStream.range(0, runs)
                        .mapToObj(i -> all.get((int) ((long) i * all.size() / runs)))
                        .map(point ->
                                DynamicTest.dynamicTest(
                                        point.description(), () -> run(point, expected.state())));
        return runs == all.size()
                ? tests
                : Stream.concat(tests, Stream.of(overBudget(all.size() - runs)));
    }

    /** An unknown ID is still tried, because its write may occur only in some runs. */
    private static InjectionPoint find(String id, Outcome reference) {
        return reference.points().stream()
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

    private Outcome run(@Nullable InjectionPoint fault, @Nullable FinalState expected)
            throws Throwable {
        try (var cluster = Kaptan.start(settings.options);
                var redirection = DefaultClientConfig.attach(cluster)) {
            for (var step : settings.setup) {
                step.run(cluster);
            }
            long start = cluster.backend.timelinePosition();
            try (var run = startOperator(cluster, fault)) {
                Outcome outcome;
                try {
                    outcome = check(cluster, run, expected);
                } catch (TestAbortedException aborted) {
                    throw aborted;
                } catch (Exception | AssertionError failure) {
                    var name =
                            testClass + "." + testMethod + (fault == null ? "" : "." + fault.id());
                    var explained =
                            fault != null && run.faultInjected()
                                    ? explain(fault, failure)
                                    : expected == null ? failure : notDeterministic(failure);
                    explained.addSuppressed(ClusterDiagnostics.of(cluster, "default", start, name));
                    throw explained;
                }
                if (fault != null && !run.faultInjected()) {
                    var problem = "the write did not occur in this run: " + fault.id();
                    throw settings.replay == null
                            ? new TestAbortedException(problem)
                            : new AssertionError(
                                    problem
                                            + "\nThe faults are:\n  "
                                            + reference().points().stream()
                                                    .map(InjectionPoint::id)
                                                    .collect(Collectors.joining("\n  ")));
                }
                return outcome;
            }
        }
    }

    private OperatorRun startOperator(Kaptan cluster, @Nullable InjectionPoint fault) {
        Function<String, AutoCloseable> start =
                url -> {
                    var connection = new ClusterConnection(cluster, "operator", url, "default");
                    try {
                        return DefaultClientConfig.withUrl(
                                url, () -> settings.operator.start(connection));
                    } catch (Exception e) {
                        throw new IllegalStateException("the operator did not start: " + e, e);
                    }
                };
        return cluster.backend.startOperator(
                IsolatedRuntime.callback(start),
                new RunSettings(
                        fault == null ? null : fault.id(),
                        settings.quietPeriod,
                        settings.timeout,
                        settings.ignoredFields));
    }

    private Outcome check(Kaptan cluster, OperatorRun run, @Nullable FinalState expected)
            throws Throwable {
        test.run(cluster);
        var state = run.settle(expected);
        var differences = expected == null ? List.<String>of() : state.differencesFrom(expected);
        if (!differences.isEmpty()) {
            throw new AssertionError(
                    "The final state differs from that of the run without faults:\n  "
                            + String.join("\n  ", differences));
        }
        return new Outcome(state, run.injectionPoints());
    }

    private AssertionError explain(InjectionPoint fault, Throwable failure) {
        var replay =
                ClusterDiagnostics.isGradle()
                        ? "add .replay(\"%s\") to the exploration".formatted(fault.id())
                        : "mvn test -Dtest='%s#%s' -Dkaptan.replay=%s"
                                .formatted(testClass, testMethod, fault.id());
        var problem = describe(failure);
        return new AssertionError(
                "Fault: %s\n%s\nTo replay: %s".formatted(fault.description(), problem, replay),
                failure);
    }

    private static AssertionError notDeterministic(Throwable failure) {
        return new AssertionError(
                "The test is not deterministic: it passed once, and then failed although no fault"
                        + " was injected. Wait for the outcome in the test, or exclude fields with"
                        + " ignoring(kind, path).\n"
                        + describe(failure),
                failure);
    }

    private static String describe(Throwable failure) {
        return failure instanceof AssertionError
                ? String.valueOf(failure.getMessage())
                : "The test failed: " + failure;
    }
}
