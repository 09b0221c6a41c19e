package dev.kaptan.runtime.docker;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Runs a feature probe once, until its result is forgotten; concurrent callers wait for its result.
 * A probe that throws is repeated.
 */
final class MemoizedFeatureProbe {

    /**
     * The result of a feature probe.
     *
     * @param first true only for the caller that ran the probe
     * @param rejection the engine's error message, or null if the feature works
     */
    record FeatureProbeResult(boolean first, @Nullable String rejection) {}

    private final Supplier<@Nullable String> attempt;
    private final AtomicReference<@Nullable FutureTask<FeatureProbeResult>> sharedTask =
            new AtomicReference<>();

    MemoizedFeatureProbe(Supplier<@Nullable String> attempt) {
        this.attempt = attempt;
    }

    /** Makes the next caller run the probe again. */
    void forget() {
        sharedTask.set(null);
    }

    boolean isRejected() {
        FutureTask<FeatureProbeResult> task = sharedTask.get();
        return task != null
                && task.state() == Future.State.SUCCESS
                && task.resultNow().rejection() != null;
    }

    FeatureProbeResult outcome() {
        var own = new FutureTask<>(() -> new FeatureProbeResult(true, attempt.get()));
        if (sharedTask.compareAndSet(null, own)) {
            own.run();
            return result(own);
        }
        FutureTask<FeatureProbeResult> others = sharedTask.get();
        return others == null
                ? outcome()
                : new FeatureProbeResult(false, result(others).rejection());
    }

    private FeatureProbeResult result(FutureTask<FeatureProbeResult> task) {
        try {
            return task.get();
        } catch (ExecutionException e) {
            sharedTask.compareAndSet(task, null);
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("unexpected checked exception from a feature probe", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while probing host features", e);
        }
    }
}
