package dev.kaptan.agent.worker;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.status.PodStatusGenerator;
import dev.kaptan.agent.status.PodStatusInput;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes one Pod's status. Its worker does so in each sync. While the worker waits for a hook or a
 * grace period, probes still change the readiness of the containers that it last saw. Thread-safe.
 */
final class PodStatusWriter {
    private static final Logger LOG = LoggerFactory.getLogger(PodStatusWriter.class);
    private static final Duration PROGRESS_DELAY = Duration.ofSeconds(1);

    private final PodWorkerContext context;

    /** Held during a write, so that an earlier status cannot overtake a later one. */
    private final ReentrantLock lock = new ReentrantLock();

    /** The last write, until the informer has caught up with it. */
    private final AtomicReference<@Nullable Pod> written = new AtomicReference<>();

    /** What the last status was generated from, while the worker executes the plan; or null. */
    private volatile @Nullable PodStatusInput executing;

    PodStatusWriter(PodWorkerContext context) {
        this.context = context;
    }

    /**
     * Returns the newer of the cached Pod and the last one written: the informer lags, and a status
     * based on a stale Pod would revert the last write.
     */
    Pod newest(Pod cached) {
        var last = written.get();
        if (last != null && version(last) > version(cached)) {
            return last;
        }
        written.compareAndSet(last, null);
        return cached;
    }

    private static long version(Pod pod) {
        return Long.parseLong(pod.getMetadata().getResourceVersion());
    }

    /** Returns whether the status reached an existing Pod object. */
    boolean write(Pod pod, PodStatus status) {
        var result = context.api().updateStatus(pod, status);
        written.set(result);
        return result != null;
    }

    /** Runs an action of the worker, during which {@link #writeProgress} has an effect. */
    void whileExecuting(PodStatusInput input, Runnable action) {
        setExecuting(input);
        try {
            action.run();
        } finally {
            setExecuting(null);
        }
    }

    private void setExecuting(@Nullable PodStatusInput input) {
        lock.lock();
        try {
            executing = input;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reports a new sandbox if pulls or hooks delay the next sync. A quick start needs no write.
     */
    void writeProgressLater(Executor threads) {
        context.timers()
                .after(
                        PROGRESS_DELAY,
                        () -> {
                            if (executing != null) {
                                threads.execute(this::writeProgress);
                            }
                        });
    }

    /**
     * Writes the current probe results and a new sandbox, unless the worker is free to do that
     * itself.
     */
    void writeProgress() {
        lock.lock();
        try {
            var input = executing;
            var cached =
                    input == null ? null : context.pods().pod(PodAccessors.uid(input.view().pod()));
            if (input != null && cached != null) {
                writeProgress(input, newest(cached));
            }
        } catch (KubernetesClientException e) {
            LOG.debug("Failed to write a status, which the next sync will", e);
        } finally {
            lock.unlock();
        }
    }

    private void writeProgress(PodStatusInput input, Pod pod) {
        var view =
                input.view()
                        .with(
                                pod.getStatus(),
                                context.prober().health(input.view().observed()),
                                context.clock().instant());
        var status = PodStatusGenerator.of(input.with(view));
        if (PodStatusGenerator.differs(pod.getStatus(), status)) {
            write(pod, status);
        }
    }
}
