package dev.kaptan.agent.probe;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.client.workqueue.DelayScheduler;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs one probe for one container instance until it is stopped. The period counts from the start
 * of a probe. After a probe that took longer, the next one starts at once.
 */
final class ProbeWorker {
    private final ProbeSchedule times;
    private final BooleanSupplier enabled;
    private final Supplier<ProbeOrHookResult> probe;
    private final Consumer<ProbeOrHookResult> onProblem;
    private final Consumer<ProbeResult> onResult;
    private final Executor threads;
    private final DelayScheduler timers;
    private final InstantSource clock;
    private ProbeResultStreak resultStreak = ProbeResultStreak.EMPTY;

    /** Identifies the current series of ticks. Timers cannot be canceled, so earlier ones lapse. */
    private int series;

    private boolean probing;
    private boolean overdue;
    private volatile boolean stopped;

    /**
     * @param enabled whether to probe at a tick
     * @param onResult receives each change of the result, once its threshold is reached
     */
    ProbeWorker(
            ProbeSchedule times,
            BooleanSupplier enabled,
            Supplier<ProbeOrHookResult> probe,
            Consumer<ProbeOrHookResult> onProblem,
            Consumer<ProbeResult> onResult,
            Executor threads,
            DelayScheduler timers,
            InstantSource clock) {
        this.times = times;
        this.enabled = enabled;
        this.probe = probe;
        this.onProblem = onProblem;
        this.onResult = onResult;
        this.threads = threads;
        this.timers = timers;
        this.clock = clock;
    }

    /** Ticks after the delay and then once in each period, instead of at the earlier times. */
    synchronized void tickAfter(Duration delay) {
        int current = ++series;
        timers.after(delay, () -> tick(current));
    }

    /** Discards the result of a probe that is running. */
    void stop() {
        stopped = true;
    }

    private synchronized void tick(int ofSeries) {
        if (ofSeries == series && !stopped) {
            tickAfter(times.periodFrom(clock.instant()));
            overdue = true;
            startIfDue();
        }
    }

    private void startIfDue() {
        if (overdue && !probing) {
            overdue = false;
            probing = !stopped && enabled.getAsBoolean();
            if (probing) {
                start();
            }
        }
    }

    private void start() {
        try {
            threads.execute(() -> {
                try {
                    record(probe.get());
                } finally {
                    finish();
                }
            });
        } catch (RejectedExecutionException agentIsStopping) {
            stop();
        }
    }

    private synchronized void finish() {
        probing = false;
        startIfDue();
    }

    private void record(ProbeOrHookResult result) {
        if (stopped || Thread.currentThread().isInterrupted()) {
            return;
        }
        if (result.outcome() != ProbeOrHookResult.Outcome.SUCCESS) {
            onProblem.accept(result);
        }
        if (result.outcome() == ProbeOrHookResult.Outcome.ERROR) {
            return;
        }
        var before = resultStreak.result();
        resultStreak =
                resultStreak.plus(
                        result.success(), times.successThreshold(), times.failureThreshold());
        if (resultStreak.result() != before) {
            onResult.accept(resultStreak.result());
        }
    }
}
