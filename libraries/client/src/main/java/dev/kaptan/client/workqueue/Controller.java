package dev.kaptan.client.workqueue;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.plugin.controller.Reconciler;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Takes keys from a work queue and reconciles them on worker threads, which end when idle. This is
 * the only place where failures are retried, with per-key backoff.
 */
public final class Controller<K> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final String name;
    private final WorkQueue<K> queue;
    private final Reconciler<K> reconciler;
    private final WorkQueueMetrics metrics;
    private volatile ExecutorService workers;

    /**
     * @param workers how many keys are reconciled at the same time
     */
    Controller(
            String name,
            int workers,
            WorkQueue<K> queue,
            Reconciler<K> reconciler,
            WorkQueueMetrics metrics) {
        this.name = name;
        this.queue = queue;
        this.reconciler = reconciler;
        this.metrics = metrics;
        this.workers = BlockingIoThreads.onDemand(name, workers);
    }

    /** Sets how many keys are reconciled at the same time. Call it before {@link #start}. */
    public void setWorkers(int count) {
        workers = BlockingIoThreads.onDemand(name, count);
    }

    /** Returns the queue to which event handlers add keys. */
    public WorkQueue<K> queue() {
        return queue;
    }

    /** Starts the workers, which also process keys added earlier. */
    public void start() {
        queue.onEachReadyKey(() -> workers.execute(this::processNext));
    }

    private void processNext() {
        try {
            K key = queue.take();
            if (key != null) {
                process(key);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void process(K key) {
        long begin = System.nanoTime();
        try {
            applyResult(key, reconciler.reconcile(key));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (Exception | StackOverflowError | LinkageError failure) {
            // A bad object must not kill the worker.
            report(key, failure);
            queue.retry(key);
        } finally {
            queue.done(key);
            metrics.worked(Duration.ofNanos(System.nanoTime() - begin));
        }
    }

    private void applyResult(K key, ReconcileResult reconcileResult) {
        switch (reconcileResult) {
            case ReconcileResult.Done done -> queue.forget(key);
            case ReconcileResult.RequeueAfter(Duration after) -> {
                queue.forget(key);
                queue.addAfter(key, after);
            }
            case ReconcileResult.Retry retry -> queue.retry(key);
        }
    }

    private void report(K key, Throwable failure) {
        if (isExpected(failure) || Thread.currentThread().isInterrupted()) {
            LOG.debug("{}: {} failed and is retried: {}", name, key, failure.getMessage());
        } else if (queue.retries(key) > 0) {
            LOG.debug("{}: {} failed again and is retried", name, key, failure);
        } else if (failure instanceof KubernetesClientException) {
            LOG.warn("{}: {} failed and is retried: {}", name, key, FailureMessage.of(failure));
        } else {
            LOG.warn("{}: {} failed and is retried", name, key, failure);
        }
    }

    /**
     * Returns whether the failure is routine: a Conflict or NotFound error caused by a stale cache,
     * or a rejection because the namespace is terminating.
     */
    private static boolean isExpected(Throwable failure) {
        return failure instanceof KubernetesClientException response
                && (response.getCode() == HttpURLConnection.HTTP_CONFLICT
                        || response.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                        || FailureMessage.isNamespaceTerminating(response));
    }

    /** Closes the queue, interrupts the workers and waits a few seconds for them. */
    @Override
    public void close() {
        queue.close();
        workers.shutdownNow();
        try {
            workers.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
