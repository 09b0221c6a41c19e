package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.framework.Diagnosis;
import dev.kaptan.scheduler.framework.Extender.ExtenderException;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.framework.SchedulingProfile;
import dev.kaptan.scheduler.loop.DeviceBinder.Reservation;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.queue.PodBackoff;
import dev.kaptan.scheduler.queue.QueuedPod;
import dev.kaptan.scheduler.queue.SchedulingQueue;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;

/**
 * Schedules one Pod after the other. Choosing a Node and assuming the Pod there happens in this
 * loop, binding beside it. News of the cluster may come in before, while and after it runs.
 */
public final class Scheduler {

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    private final SchedulerCache cluster = new SchedulerCache();
    private final BlockingSchedulingQueue pending;
    private final Map<String, SchedulingProfile> profiles;
    private final BindingCycle dispatch;
    private final SchedulerEventHandlers intake;
    private final SchedulerMetrics metrics;

    /**
     * @param name the Pods with this {@code .spec.schedulerName} are ours
     */
    public Scheduler(
            String name,
            SchedulingAlgorithm placement,
            Preemption preemption,
            SchedulerPorts ports,
            ApiExecutor threads,
            SchedulerMetrics metrics,
            InstantSource clock) {
        this(
                Map.of(name, new SchedulingProfile(placement, preemption)),
                PodBackoff.STANDARD,
                ports,
                threads,
                metrics,
                clock);
    }

    /**
     * @param profiles by the {@code .spec.schedulerName} of their Pods
     */
    public Scheduler(
            Map<String, SchedulingProfile> profiles,
            PodBackoff backOff,
            SchedulerPorts ports,
            ApiExecutor threads,
            SchedulerMetrics metrics,
            InstantSource clock) {
        this.profiles = Map.copyOf(profiles);
        this.metrics = metrics;
        this.pending = new BlockingSchedulingQueue(new SchedulingQueue(clock, backOff), clock);
        this.dispatch = new BindingCycle(cluster, pending, ports, metrics, threads);
        this.intake = new SchedulerEventHandlers(profiles.keySet(), cluster, pending);
        metrics.watch(pending::sizes);
    }

    public SchedulerEventHandlers intake() {
        return intake;
    }

    /** Schedules until the thread is interrupted. */
    public void run() {
        try {
            while (true) {
                attempt(pending.take());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt(QueuedPod queued) {
        PodInfo pod = queued.pod();
        if (cluster.isPlaced(pod.uid())) {
            pending.done(pod.uid());
            return;
        }
        try {
            SchedulingProfile profile = Objects.requireNonNull(profiles.get(pod.schedulerName()));
            PodInfo complete = profile.defaults().apply(pod);
            ClusterSnapshot snapshot = cluster.snapshotFor(pod);
            switch (decide(profile, complete, snapshot)) {
                case ScheduleResult.Scheduled place -> place(queued, place.nodeName());
                case ScheduleResult.Unschedulable(Diagnosis diagnosis) ->
                        dispatch.park(
                                pod, diagnosis, makeRoom(profile, complete, snapshot, diagnosis));
            }
        } catch (ExtenderException silent) {
            dispatch.fail(pod, String.valueOf(silent.getMessage()));
        } catch (RuntimeException | StackOverflowError bug) { // no Pod may end this loop
            LOG.error("scheduling {} failed", pod.name(), bug);
            dispatch.fail(pod, bug.toString());
        }
    }

    private void place(QueuedPod queued, String nodeName) {
        PodInfo pod = queued.pod();
        // First, as it fails for a Pod that others have bound: nothing would be given back.
        cluster.assume(pod, nodeName);
        @Nullable Reservation devices = null;
        try {
            devices = dispatch.reserve(pod, nodeName);
        } finally {
            if (devices == null) {
                pending.happened(cluster.forget(pod.uid()));
            }
        }
        if (devices == null) {
            dispatch.fail(pod, "devices were allocated elsewhere in the meantime");
        } else {
            dispatch.bind(queued, nodeName, devices);
        }
    }

    private ScheduleResult decide(SchedulingProfile profile, PodInfo pod, ClusterSnapshot snapshot) {
        long start = System.nanoTime();
        ScheduleResult decision = profile.placement().decide(pod, snapshot);
        metrics.attempted(Duration.ofNanos(System.nanoTime() - start));
        return decision;
    }

    private Preemption.Outcome makeRoom(
            SchedulingProfile profile, PodInfo pod, ClusterSnapshot snapshot, Diagnosis diagnosis) {
        Preemption preemption = profile.preemption();
        if (preemption == null) {
            return new Preemption.Outcome.NoCandidate("");
        }
        if (cluster.awaitsRoom(pod)) {
            return new Preemption.Outcome.NoCandidate(
                    "preemption: not eligible due to a terminating pod on the nominated node.");
        }
        Preemption.Outcome outcome = preemption.plan(pod, snapshot, diagnosis);
        if (outcome instanceof Preemption.Outcome.Candidate evict) {
            cluster.nominate(pod, evict.nodeName());
        }
        return outcome;
    }
}
