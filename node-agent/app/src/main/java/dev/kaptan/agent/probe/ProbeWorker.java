package dev.kaptan.agent.probe;

import dev.kaptan.agent.handler.HandlerResult;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One probe of one run of a container, until it is stopped. */
final class ProbeWorker implements Runnable {

    /** Waits; replaced by tests that have no time. */
    @FunctionalInterface
    interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    private final ProbeSchedule times;
    private final Supplier<HandlerResult> probe;
    private final Supplier<Boolean> due;
    private final Consumer<ProbeResult> onVerdict;
    private final Consumer<String> onFailure;
    private final Instant startedAt;
    private final InstantSource clock;
    private final Sleeper pause;
    private ProbeResultStreak series = ProbeResultStreak.EMPTY;

    /**
     * @param due whether to probe at all at this time: liveness and readiness wait for start-up
     * @param startedAt of the container: what the initial delay counts from
     */
    ProbeWorker(
            ProbeSchedule times,
            Supplier<HandlerResult> probe,
            Supplier<Boolean> due,
            Consumer<ProbeResult> onVerdict,
            Consumer<String> onFailure,
            Instant startedAt,
            InstantSource clock,
            Sleeper pause) {
        this.times = times;
        this.probe = probe;
        this.due = due;
        this.onVerdict = onVerdict;
        this.onFailure = onFailure;
        this.startedAt = startedAt;
        this.clock = clock;
        this.pause = pause;
    }

    @Override
    public void run() {
        try {
            var untilFirst =
                    Duration.between(clock.instant(), startedAt.plus(times.initialDelay()));
            if (untilFirst.isPositive()) {
                pause.sleep(untilFirst);
            }
            while (!Thread.currentThread().isInterrupted()) {
                if (due.get()) {
                    probeOnce();
                }
                pause.sleep(times.period());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void probeOnce() {
        var outcome = probe.get();
        if (Thread.currentThread().isInterrupted()) {
            return; // the container ends: what it answers means nothing any more
        }
        if (!outcome.success()) {
            onFailure.accept(outcome.message());
        }
        var before = series.verdict();
        series = series.plus(outcome.success(), times.successThreshold(), times.failureThreshold());
        if (series.verdict() != before) {
            onVerdict.accept(series.verdict());
        }
    }
}
