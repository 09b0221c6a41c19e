package dev.kaptan.exploration.run;

import dev.kaptan.exploration.judge.Decision;
import dev.kaptan.exploration.judge.Evidence;
import dev.kaptan.exploration.judge.Judge;
import dev.kaptan.exploration.judge.RunPlan;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.service.MonotonicClock;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Performs the runs that the judge needs for a query. Queries may be made concurrently, and share
 * their runs. Thread-safe.
 */
public final class Explorer {
    private final Function<RunPlan, RunResult> runner;
    private final Map<RunPlan.Key, FutureTask<?>> running = new HashMap<>();
    private Evidence evidence;
    private boolean stopped;

    /**
     * @param runner performs one run, on the calling thread
     */
    public Explorer(Function<RunPlan, RunResult> runner, RunSettings settings) {
        this.runner = runner;
        evidence = new Evidence(settings);
    }

    /** Returns an explorer that performs each run on a new testbed. */
    public static Explorer on(Supplier<Testbed> testbeds, RunSettings settings) {
        var clock = new MonotonicClock();
        return new Explorer(
                plan -> {
                    try (var testbed = testbeds.get();
                            var run = new SupervisedRun(testbed, plan, settings, clock)) {
                        return run.perform();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw cancellation();
                    }
                },
                settings);
    }

    private static CancellationException cancellation() {
        return new CancellationException("the exploration was stopped");
    }

    /**
     * Returns the result of a query, after the runs that it needs.
     *
     * @param check the ID of the check or property that asks
     * @throws CancellationException if it needs a run after {@link #stop}, or the thread is
     *     interrupted
     */
    public <T> T decide(String check, Function<Judge, T> query) {
        while (true) {
            FutureTask<?> run;
            synchronized (this) {
                switch (Judge.decide(evidence, query)) {
                    case Decision.Decided<T> decided -> {
                        return decided.value();
                    }
                    case Decision.RunFirst<T> next -> run = task(next.plan(), check);
                }
            }
            run.run(); // has no effect if another thread has begun it
            resultOf(run);
        }
    }

    /** Returns the result of a query if it needs no further run. */
    public synchronized <T> Optional<T> peek(Function<Judge, T> query) {
        return Judge.decide(evidence, query) instanceof Decision.Decided<T> decided
                ? Optional.of(decided.value())
                : Optional.empty();
    }

    public synchronized Evidence evidence() {
        return evidence;
    }

    /**
     * Starts no further run, and ignores those in progress, whose operator a signal may have
     * reached.
     */
    public synchronized void stop() {
        stopped = true;
    }

    private FutureTask<?> task(RunPlan plan, String check) {
        if (stopped) {
            throw cancellation();
        }
        return running.computeIfAbsent(
                plan.key(), key -> new FutureTask<>(() -> perform(plan, check), true));
    }

    private void perform(RunPlan plan, String check) {
        RunResult result = null;
        try {
            result = runner.apply(plan);
        } finally {
            synchronized (this) {
                running.remove(plan.key());
                if (result != null && !stopped) {
                    evidence = evidence.with(plan, result, check);
                }
            }
        }
    }

    /**
     * Waits for a task, and returns its result or throws what it has thrown.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public static <T> T resultOf(Future<T> task) {
        try {
            return task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw cancellation();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        }
    }
}
