package dev.kaptan.runtime.docker;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Runs a trial once; concurrent callers wait for its result. A failed trial is repeated. */
final class MemoizedFeatureProbe {

    /**
     * @param first true for the caller that ran the trial
     * @param refusal the engine's message, null if the trial succeeded
     */
    record FeatureProbeResult(boolean first, @Nullable String refusal) {}

    private final Supplier<@Nullable String> attempt;
    private final AtomicReference<@Nullable FutureTask<FeatureProbeResult>> made = new AtomicReference<>();

    MemoizedFeatureProbe(Supplier<@Nullable String> attempt) {
        this.attempt = attempt;
    }

    boolean isRefused() {
        FutureTask<FeatureProbeResult> task = made.get();
        return task != null
                && task.state() == Future.State.SUCCESS
                && task.resultNow().refusal() != null;
    }

    FeatureProbeResult outcome() {
        var own = new FutureTask<>(() -> new FeatureProbeResult(true, attempt.get()));
        if (made.compareAndSet(null, own)) {
            own.run();
            return result(own);
        }
        FutureTask<FeatureProbeResult> others = made.get();
        return others == null ? outcome() : new FeatureProbeResult(false, result(others).refusal());
    }

    private FeatureProbeResult result(FutureTask<FeatureProbeResult> task) {
        try {
            return task.get();
        } catch (ExecutionException e) {
            made.compareAndSet(task, null);
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("a trial throws no checked exceptions", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while trying what the host allows", e);
        }
    }
}
