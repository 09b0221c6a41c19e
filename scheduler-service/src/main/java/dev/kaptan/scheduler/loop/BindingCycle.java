package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.device.DeviceRequirements;
import dev.kaptan.scheduler.framework.Diagnosis;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.loop.DeviceBinder.Reservation;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.queue.QueuedPod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    /** Reserves devices for a Pod. Returns null if they were taken in the meantime. */
    @Nullable Reservation reserve(PodInfo pod, String nodeName) {
        return pod.rules().devices().isEmpty() && pod.demand().requests().extended().isEmpty()
                ? Reservation.EMPTY
                : ports.devices().reserve(pod, nodeName);
    }

    /** Binds a Pod that is assumed on the Node. */
    void bind(QueuedPod queued, String nodeName, Reservation devices) {
        var rules = queued.pod().rules();
        if (rules.claims().isEmpty() && devices == Reservation.EMPTY) {
            runAsync(() -> bindNow(queued, nodeName, devices));
        } else {
            executor.execute(() -> bindWithClaims(queued, nodeName, devices));
        }
    }

    /**
     * Binds the Pod's volumes and devices, then the Pod. The wait for volumes does not count
     * against the concurrency limit, because provisioning can take minutes.
     */
    private void bindWithClaims(QueuedPod queued, String nodeName, Reservation devices) {
        PodInfo pod = queued.pod();
        String what = "volumes";
        try {
            if (!pod.rules().claims().isEmpty()) {
                ports.volumes().bind(pod, nodeName, () -> cluster.isPlaced(pod.uid()));
            }
            what = "devices";
            devices.write();
            if (devices != Reservation.EMPTY) {
                // Requeue the Pods that were rejected while the claim was being allocated.
                schedulingQueue.onEvents(Set.of(ClusterEvent.DEVICES_CHANGED));
            }
        } catch (RuntimeException rejected) {
            String why = "binding " + what + ": " + rejected.getMessage();
            runAsync(() -> unreserve(pod, devices, why));
            return;
        }
        runAsync(() -> bindNow(queued, nodeName, devices));
    }

    /** Releases the Pod's assumed resources and devices, and reports the failure. */
    private void unreserve(PodInfo pod, Reservation devices, String why) {
        if (devices != Reservation.EMPTY) {
            devices.unreserve();
            schedulingQueue.onEvents(Set.of(ClusterEvent.DEVICES_CHANGED));
        }
        schedulingQueue.onEvents(cluster.forget(pod.uid()));
        failNow(pod, why);
    }

    private void bindNow(QueuedPod queued, String nodeName, Reservation devices) {
        PodInfo pod = queued.pod();
        try {
            ports.binder().bind(pod.name(), nodeName);
        } catch (Binder.UnknownOutcomeException unknown) {
            // Keep the devices reserved, because the Pod may be bound. Its next attempt uses or
            // releases them.
            schedulingQueue.onEvents(cluster.forget(pod.uid()));
            failNow(pod, "binding rejected: " + unknown.getMessage());
            return;
        } catch (RuntimeException rejected) {
            unreserve(pod, devices, "binding rejected: " + rejected.getMessage());
            return;
        }
        schedulingQueue.done(pod.uid());
        metrics.scheduled(queued);
        ports.reporter().scheduled(pod, nodeName);
    }

    /**
     * Reports an unschedulable Pod, evicts any preemption victims, and holds the Pod until a
     * relevant event occurs.
     */
    void handleUnschedulable(PodInfo pod, Diagnosis diagnosis, Preemption.Outcome preemption) {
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
    private void evict(PodInfo victim, PodInfo preemptor) {
        try {
            ports.evictor().evict(victim, preemptor);
            metrics.preempted();
        } catch (RuntimeException rejected) {
            LOG.warn("{} was not evicted: {}", victim.name(), rejected.getMessage());
        }
    }

    /** Reports a failure and requeues the Pod with backoff. */
    void fail(PodInfo pod, String message) {
        runAsync(() -> failNow(pod, message));
    }

    private void failNow(PodInfo pod, String message) {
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
