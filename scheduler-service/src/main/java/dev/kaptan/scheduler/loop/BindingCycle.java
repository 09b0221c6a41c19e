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
 * Executes decisions in parallel to the scheduling loop, a limited number at a time. A failed Pod
 * returns to the queue only after its failure was reported, so that the report cannot overtake its
 * next attempt.
 */
final class BindingCycle {

    private static final Logger LOG = LoggerFactory.getLogger(BindingCycle.class);

    private final SchedulerCache cluster;
    private final BlockingSchedulingQueue pending;
    private final SchedulerPorts ports;
    private final SchedulerMetrics metrics;
    private final Executor executor;
    private final Semaphore permits;

    BindingCycle(
            SchedulerCache cluster,
            BlockingSchedulingQueue pending,
            SchedulerPorts ports,
            SchedulerMetrics metrics,
            ApiExecutor threads) {
        this.cluster = cluster;
        this.pending = pending;
        this.ports = ports;
        this.metrics = metrics;
        this.executor = threads.executor();
        this.permits = new Semaphore(threads.atOnce());
    }

    /** Keeps devices for a Pod; null if others were faster. */
    @Nullable Reservation reserve(PodInfo pod, String nodeName) {
        return pod.rules().devices().isEmpty()
                ? Reservation.NOTHING
                : ports.devices().reserve(pod, nodeName);
    }

    /** Binds a Pod that is assumed on that Node. */
    void bind(QueuedPod queued, String nodeName, Reservation devices) {
        var rules = queued.pod().rules();
        if (rules.claims().isEmpty() && rules.devices().isEmpty()) {
            beside(() -> bindNow(queued, nodeName, devices));
        } else {
            executor.execute(() -> bindWithClaims(queued, nodeName, devices));
        }
    }

    /** Provisioners may take minutes: other Pods need not wait for the permits of those that do. */
    private void bindWithClaims(QueuedPod queued, String nodeName, Reservation devices) {
        PodInfo pod = queued.pod();
        String what = "volumes";
        try {
            if (!pod.rules().claims().isEmpty()) {
                ports.volumes().bind(pod, nodeName, () -> cluster.isPlaced(pod.uid()));
            }
            what = "devices";
            devices.write();
            if (!pod.rules().devices().isEmpty()) {
                // Others may have been refused because the claim was on its way.
                pending.happened(Set.of(ClusterEvent.DEVICES_CHANGED));
            }
        } catch (RuntimeException refused) {
            String why = "binding " + what + ": " + refused.getMessage();
            beside(() -> takeBack(pod, devices, why));
            return;
        }
        beside(() -> bindNow(queued, nodeName, devices));
    }

    /** The room and the devices are free again, for others too. */
    private void takeBack(PodInfo pod, Reservation devices, String why) {
        if (!pod.rules().devices().isEmpty()) {
            devices.giveBack();
            pending.happened(Set.of(ClusterEvent.DEVICES_CHANGED));
        }
        pending.happened(cluster.forget(pod.uid()));
        failNow(pod, why);
    }

    private void bindNow(QueuedPod queued, String nodeName, Reservation devices) {
        PodInfo pod = queued.pod();
        try {
            ports.binder().bind(pod.name(), nodeName);
        } catch (Binder.UnknownOutcomeException unknown) {
            // The Pod may run with its devices. Its next attempt uses them, or gives them back.
            pending.happened(cluster.forget(pod.uid()));
            failNow(pod, "binding rejected: " + unknown.getMessage());
            return;
        } catch (RuntimeException refused) {
            takeBack(pod, devices, "binding rejected: " + refused.getMessage());
            return;
        }
        pending.done(pod.uid());
        metrics.scheduled(queued);
        ports.reporter().scheduled(pod, nodeName);
    }

    /** The Pod waits until something happens that may help it, be it that others make room. */
    void park(PodInfo pod, Diagnosis diagnosis, Preemption.Outcome preemption) {
        metrics.unschedulable(pod);
        beside(() -> {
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
            if (diagnosis.reasons().containsKey(DeviceRequirements.ELSEWHERE)) {
                ports.devices().releaseIdle(pod);
            }
            pending.unschedulable(pod.uid(), diagnosis.helpedBy());
        });
    }

    /** A victim that stays is tried again with the Pod's next attempt. */
    private void evict(PodInfo victim, PodInfo preemptor) {
        try {
            ports.evictor().evict(victim, preemptor);
            metrics.preempted();
        } catch (RuntimeException refused) {
            LOG.warn("{} was not evicted: {}", victim.name(), refused.getMessage());
        }
    }

    /** The Pod is tried again after its back-off. */
    void fail(PodInfo pod, String message) {
        beside(() -> failNow(pod, message));
    }

    private void failNow(PodInfo pod, String message) {
        metrics.failed(pod);
        ports.reporter().failed(pod, message);
        pending.retry(pod.uid());
    }

    /** Waits uninterruptibly, which the time-outs of the API requests bound. */
    private void beside(Runnable work) {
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
