package dev.kaptan.testcluster;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.run.EvenSample;
import dev.kaptan.exploration.run.Explorer;
import dev.kaptan.exploration.run.OperatorInstance;
import dev.kaptan.exploration.run.Problem;
import dev.kaptan.exploration.run.RunFailure;
import dev.kaptan.exploration.run.RunSettings;
import dev.kaptan.exploration.run.Scenario;
import dev.kaptan.exploration.run.SupervisedRun;
import dev.kaptan.exploration.run.Testbed;
import dev.kaptan.exploration.run.Verdict;
import dev.kaptan.junit.internal.ExplorationBackend;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.InjectionPoint;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Explores a JUnit test, as a scenario of one step. */
final class JunitExploration implements ExplorationBackend {

    private final Scenario scenario = Scenario.starting("test", SupervisedRun::test);
    private final Explorer explorer;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    /**
     * @param urls returns the URL at which a client is the given caller
     */
    record Cluster(TestCluster cluster, Function<Caller, String> urls)
            implements ExploredTest.ExploredCluster {}

    JunitExploration(ExploredTest.Factory tests, dev.kaptan.junit.internal.RunSettings settings) {
        explorer =
                new Explorer(
                        () -> new JunitTestbed(tests.start()),
                        new RunSettings(
                                settings.quietPeriod(),
                                settings.timeout(),
                                settings.ignoredFields()));
    }

    @Override
    public Outcome withoutFaults() {
        var problem = explorer.check(scenario);
        if (problem != null) {
            return outcome(Result.TEST_FAILS, problem);
        }
        explorer.repeat(scenario);
        return explorer.instabilities().stream()
                .findFirst()
                .map(each -> outcome(Result.NOT_DETERMINISTIC, each))
                .orElse(new Outcome(Result.PASSED, "", null, ""));
    }

    @Override
    public List<InjectionPoint> injectionPoints() {
        return locked(lock.writeLock(), () -> explorer.faults(scenario)).stream()
                .map(each -> new InjectionPoint(each.id(), each.description()))
                .toList();
    }

    @Override
    public List<InjectionPoint> injectionPoints(int budget) {
        return EvenSample.of(injectionPoints(), budget);
    }

    @Override
    public Outcome inject(String id) {
        return switch (verdict(Fault.parse(id))) {
            case Verdict.Survived survived -> new Outcome(Result.PASSED, "", null, "");
            case Verdict.NotInjected skipped -> new Outcome(Result.NOT_INJECTED, "", null, "");
            case Verdict.FailsWithoutFault(var problem) ->
                    outcome(Result.NOT_DETERMINISTIC, problem);
            case Verdict.Failed(var problem, boolean reproduced) ->
                    outcome(
                            reproduced ? Result.FAULT_FAILS : Result.FAULT_FAILS_SOMETIMES,
                            problem);
        };
    }

    /** JUnit may execute runs concurrently. Judging one can change what the others expect. */
    private Verdict verdict(Fault fault) {
        var injection = locked(lock.readLock(), () -> explorer.injection(scenario, fault));
        var run = locked(lock.readLock(), () -> explorer.run(injection));
        return run.fault() != null
                        && locked(lock.readLock(), () -> run.problem(injection.goal()) == null)
                ? new Verdict.Survived()
                : locked(lock.writeLock(), () -> explorer.judge(injection, run));
    }

    private static <T> T locked(Lock held, Supplier<T> action) {
        held.lock();
        try {
            return action.get();
        } finally {
            held.unlock();
        }
    }

    private static Outcome outcome(Result result, Problem problem) {
        var failure = problem.run().failure();
        var text =
                failure == null
                        ? "The final state differs from that of the run without faults:\n"
                                + problem.describe().indent(2).stripTrailing()
                        : problem.describe();
        return new Outcome(
                result,
                text,
                failure == null ? null : failure.getCause(),
                problem.run().diagnostics());
    }

    @Override
    public void close() {}

    private record JunitTestbed(ExploredTest run) implements Testbed {

        @Override
        public TestCluster cluster() {
            return ((Cluster) run.cluster()).cluster();
        }

        @Override
        public User operatorUser() {
            return InMemoryApiServer.ADMINISTRATOR;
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
        public String diagnostics(@Nullable Fault fault, boolean failed) {
            return failed ? run.diagnostics(fault == null ? null : fault.id()) : "";
        }

        @Override
        public void close() {
            run.close();
        }
    }
}
