package dev.kaptan.agent.probe;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs one probe for one container instance until it is stopped. */
final class ProbeWorker implements Runnable {

    /** Sleeps for a duration; tests replace it to avoid real delays. */
    @FunctionalInterface
    interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    private final ProbeSchedule times;
    private final Supplier<ProbeOrHookResult> probe;
    private final Supplier<Boolean> enabled;
    private final Consumer<ProbeResult> onResult;
    private final Consumer<ProbeOrHookResult> onProblem;
    private final Instant startedAt;
    private final InstantSource clock;
    private final Sleeper sleeper;
    private final Sleeper whileDisabled;
    private ProbeResultStreak resultStreak = ProbeResultStreak.EMPTY;

    /**
     * @param enabled whether to probe now: liveness and readiness probes wait for the startup probe
     * @param startedAt the container's start time, from which the initial delay counts
     * @param whileDisabled sleeps between checks of {@code enabled}, and may return early
     */
    ProbeWorker(
            ProbeSchedule times,
            Supplier<ProbeOrHookResult> probe,
            Supplier<Boolean> enabled,
            Consumer<ProbeResult> onResult,
            Consumer<ProbeOrHookResult> onProblem,
            Instant startedAt,
            InstantSource clock,
            Sleeper sleeper,
            Sleeper whileDisabled) {
        this.times = times;
        this.probe = probe;
        this.enabled = enabled;
        this.onResult = onResult;
        this.onProblem = onProblem;
        this.startedAt = startedAt;
        this.clock = clock;
        this.sleeper = sleeper;
        this.whileDisabled = whileDisabled;
    }

    @Override
    public void run() {
        try {
            var untilFirst =
                    Duration.between(clock.instant(), startedAt.plus(times.initialDelay()));
            if (untilFirst.isPositive()) {
                sleeper.sleep(untilFirst);
            }
            while (!Thread.currentThread().isInterrupted()) {
                if (enabled.get()) {
                    probeOnce();
                    sleeper.sleep(times.period());
                } else {
                    whileDisabled.sleep(times.period());
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void probeOnce() {
        var handlerResult = probe.get();
        if (Thread.currentThread().isInterrupted()) {
            return; // the container is stopping, so the result is meaningless
        }
        if (!handlerResult.success() || handlerResult.warning()) {
            onProblem.accept(handlerResult);
        }
        var before = resultStreak.result();
        resultStreak =
                resultStreak.plus(
                        handlerResult.success(),
                        times.successThreshold(),
                        times.failureThreshold());
        if (resultStreak.result() != before) {
            onResult.accept(resultStreak.result());
        }
    }
}
