package dev.kaptan.scheduler.loop;

import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.device.DeviceRequirements;
import dev.kaptan.scheduler.framework.BindingPlugins;
import dev.kaptan.scheduler.framework.Diagnosis;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.queue.QueuedPod;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Applies scheduling decisions asynchronously, with bounded concurrency. A failed Pod is requeued
 * only after its failure is reported, so that the report cannot overwrite the result of its next
 * attempt.
 */
final class BindingCycle {

    private static final Logger LOG = LoggerFactory.getLogger(BindingCycle.class);

    private final SchedulerCache cluster;
    private final BlockingSchedulingQueue schedulingQueue;
    private final SchedulerApiWriters ports;
    private final SchedulerMetrics metrics;
    private final Executor executor;
    private final Semaphore permits;
    private final int maxConcurrency;

    BindingCycle(
            SchedulerCache cluster,
            BlockingSchedulingQueue schedulingQueue,
            SchedulerApiWriters ports,
            SchedulerMetrics metrics,
            ApiExecutor apiExecutor) {
        this.cluster = cluster;
        this.schedulingQueue = schedulingQueue;
        this.ports = ports;
        this.metrics = metrics;
        this.executor = apiExecutor.executor();
        this.maxConcurrency = apiExecutor.maxConcurrency();
        this.permits = new Semaphore(maxConcurrency);
    }

    /** Returns whether no work is running. A bound Pod leaves the queue before it is reported. */
    boolean isIdle() {
        return permits.availablePermits() == maxConcurrency;
    }

    /**
     * Runs the reserve and permit plugins for a Pod that is assumed on the Node, and starts its
     * binding.
     */
    void start(QueuedPod queued, String nodeName, BindingPlugins added) {
        var attempt = new BindingAttempt(queued.pod(), nodeName);
        try {
            attempt.reserve(ports.volumes());
            attempt.reserve(ports.devices());
            added.reserve().forEach(attempt::reserve);
            added.permit().forEach(attempt::permit);
        } catch (RuntimeException failure) {
            abort(queued.pod(), attempt, failure);
            return;
        }
        if (attempt.isReady() && added.bind().isEmpty()) {
            runAsync(() -> bindNow(queued, nodeName, attempt));
        } else {
            executor.execute(() -> bindWithPlugins(queued, nodeName, attempt, added.bind()));
        }
    }

    /**
     * Waits for the permits and the reservations, then binds the Pod. The waits do not count
     * against the concurrency limit, because provisioning a volume can take minutes.
     */
    private void bindWithPlugins(
            QueuedPod queued,
            String nodeName,
            BindingAttempt attempt,
            List<? extends BindPlugin> binders) {
        CachedPod pod = queued.pod();
        try {
            attempt.nominateIfSlow(ports.reporter());
            attempt.awaitPermits(() -> cluster.isPlaced(pod.uid()));
            attempt.preBind();
            requeueForDevices(attempt);
            boolean bound = binders.stream().anyMatch(binder -> binder.bind(pod, nodeName));
            runAsync(
                    bound
                            ? () -> finish(queued, nodeName)
                            : () -> bindNow(queued, nodeName, attempt));
        } catch (RuntimeException failure) {
            abort(pod, attempt, failure);
        } catch (InterruptedException stopping) {
            attempt.stopWaiting();
            Thread.currentThread().interrupt();
        }
    }

    private void bindNow(QueuedPod queued, String nodeName, BindingAttempt attempt) {
        try {
            ports.binder().bind(queued.pod(), nodeName);
        } catch (RuntimeException rejected) {
            abort(
                    queued.pod(),
                    attempt,
                    new IllegalStateException(
                            "binding rejected: " + rejected.getMessage(), rejected));
            return;
        }
        finish(queued, nodeName);
    }

    private void finish(QueuedPod queued, String nodeName) {
        schedulingQueue.done(queued.pod().uid());
        metrics.scheduled(queued);
        ports.reporter().scheduled(queued.pod(), nodeName);
    }

    /** Releases the Pod's place and its reservations, reports the failure and requeues the Pod. */
    private void abort(CachedPod pod, BindingAttempt attempt, RuntimeException failure) {
        attempt.stopWaiting();
        schedulingQueue.onEvents(cluster.forget(pod.uid()));
        String message = String.valueOf(failure.getMessage());
        executor.execute(() -> {
            // A Pod that may be bound keeps its devices. Its next attempt uses or releases them.
            attempt.unreserve(failure.getCause() instanceof UnknownOutcomeException);
            requeueForDevices(attempt);
            attempt.withdrawNomination(ports.reporter());
            if (failure instanceof BindingAttempt.RejectedException) {
                runAsync(() -> rejectNow(pod, message));
            } else {
                fail(pod, message);
            }
        });
    }

    private void rejectNow(CachedPod pod, String message) {
        metrics.unschedulable(pod);
        ports.reporter().unschedulable(pod, message, null);
        schedulingQueue.retry(pod.uid());
    }

    /** Requeues the Pods that were rejected while this attempt held devices. */
    private void requeueForDevices(BindingAttempt attempt) {
        if (attempt.holdsDevices()) {
            schedulingQueue.onEvents(Set.of(ClusterEvent.DEVICES_CHANGED));
        }
    }

    /**
     * Reports an unschedulable Pod, evicts any preemption victims, and holds the Pod until a
     * relevant event occurs.
     */
    void handleUnschedulable(CachedPod pod, Diagnosis diagnosis, Preemption.Outcome preemption) {
        metrics.unschedulable(pod);
        runAsync(() -> {
            switch (preemption) {
                case Preemption.Outcome.NoCandidate(String why) ->
                        ports.reporter()
                                .unschedulable(
                                        pod, (diagnosis.message() + " " + why).strip(), null);
                case Preemption.Outcome.Candidate evict -> {
                    ports.reporter().unschedulable(pod, diagnosis.message(), evict.nodeName());
                    evict.victims().forEach(victim -> evict(victim, pod));
                }
            }
            if (diagnosis.reasons().containsKey(DeviceRequirements.NOT_AVAILABLE_ON_NODE)) {
                ports.devices().releaseIdle(pod);
            }
            schedulingQueue.unschedulable(pod.uid(), diagnosis.requeueOn());
        });
    }

    /** Evicts a victim. A failure is logged, and retried in the preemptor's next attempt. */
    private void evict(CachedPod victim, CachedPod preemptor) {
        try {
            ports.evictor().evict(victim, preemptor);
            metrics.preempted();
        } catch (RuntimeException rejected) {
            LOG.warn("{} was not evicted: {}", victim.id(), rejected.getMessage());
        }
    }

    /** Reports a failure and requeues the Pod with backoff. */
    void fail(CachedPod pod, String message) {
        runAsync(() -> failNow(pod, message));
    }

    /** Reports a failure that another attempt would repeat, and holds the Pod. */
    void failUntilDevicesChange(CachedPod pod, String message) {
        runAsync(() -> {
            metrics.failed(pod);
            ports.reporter().failed(pod, message);
            schedulingQueue.unschedulable(
                    pod.uid(),
                    Set.of(ClusterEvent.DEVICES_CHANGED, ClusterEvent.NODE_LABELS_CHANGED));
        });
    }

    private void failNow(CachedPod pod, String message) {
        metrics.failed(pod);
        ports.reporter().failed(pod, message);
        schedulingQueue.retry(pod.uid());
    }

    /** Runs the work on the executor. Blocks while the concurrency limit is reached. */
    private void runAsync(Runnable work) {
        permits.acquireUninterruptibly();
        executor.execute(() -> {
            try {
                work.run();
            } finally {
                permits.release();
            }
        });
    }
}
