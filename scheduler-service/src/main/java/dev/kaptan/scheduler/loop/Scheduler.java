package dev.kaptan.scheduler.loop;

import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.device.InvalidDeviceRequestException;
import dev.kaptan.scheduler.framework.Diagnosis;
import dev.kaptan.scheduler.framework.Extender.ExtenderException;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.framework.SchedulingProfile;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.queue.QueuedPod;
import dev.kaptan.scheduler.queue.SchedulingQueue;
import dev.kaptan.service.concurrent.PluginGuard.PluginException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;

/**
 * Schedules Pods one at a time. The loop selects a Node and assumes the Pod; binding is
 * asynchronous. Cluster events may arrive before, during and after the loop runs.
 */
public final class Scheduler {

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    private final SchedulerCache cluster = new SchedulerCache();
    private final BlockingSchedulingQueue schedulingQueue;
    private final Map<String, SchedulingProfile> profiles;
    private final BindingCycle bindingCycle;
    private final SchedulerEventHandlers eventHandlers;
    private final SchedulerMetrics metrics;

    /**
     * Creates a scheduler with one profile.
     *
     * @param name the {@code .spec.schedulerName} of the Pods to schedule
     */
    public Scheduler(
            String name,
            SchedulingAlgorithm schedulingAlgorithm,
            Preemption preemption,
            SchedulerApiWriters ports,
            ApiExecutor apiExecutor,
            SchedulerMetrics metrics,
            InstantSource clock) {
        this(
                Map.of(name, new SchedulingProfile(schedulingAlgorithm, preemption)),
                SchedulingQueue.DEFAULT_BACKOFF,
                ports,
                apiExecutor,
                metrics,
                clock);
    }

    /**
     * Creates a scheduler with several profiles.
     *
     * @param profiles the profiles by {@code .spec.schedulerName}
     */
    public Scheduler(
            Map<String, SchedulingProfile> profiles,
            Backoff backOff,
            SchedulerApiWriters ports,
            ApiExecutor apiExecutor,
            SchedulerMetrics metrics,
            InstantSource clock) {
        this.profiles = Map.copyOf(profiles);
        this.metrics = metrics;
        this.schedulingQueue =
                new BlockingSchedulingQueue(new SchedulingQueue(clock, backOff), clock);
        this.bindingCycle = new BindingCycle(cluster, schedulingQueue, ports, metrics, apiExecutor);
        this.eventHandlers =
                new SchedulerEventHandlers(profiles.keySet(), cluster, schedulingQueue);
        metrics.watch(schedulingQueue::sizes);
    }

    /** Returns whether every Pod is bound, unschedulable or gated. */
    public boolean isIdle() {
        return schedulingQueue.isIdle() && bindingCycle.isIdle();
    }

    public SchedulerEventHandlers eventHandlers() {
        return eventHandlers;
    }

    /** Runs the scheduling loop until the thread is interrupted. */
    public void run() {
        try {
            while (true) {
                scheduleOne(schedulingQueue.take());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void scheduleOne(QueuedPod queued) {
        CachedPod pod = queued.pod();
        if (cluster.isPlaced(pod.uid())) {
            schedulingQueue.done(pod.uid());
            return;
        }
        try {
            SchedulingProfile profile = Objects.requireNonNull(profiles.get(pod.schedulerName()));
            CachedPod complete = profile.defaults().apply(pod);
            ClusterSnapshot snapshot = cluster.snapshotFor(pod);
            switch (decide(profile, complete, snapshot)) {
                case ScheduleResult.Scheduled place -> {
                    cluster.assume(pod, place.nodeName());
                    bindingCycle.start(queued, place.nodeName(), profile.binding());
                }
                case ScheduleResult.Unschedulable(Diagnosis diagnosis) ->
                        bindingCycle.handleUnschedulable(
                                pod, diagnosis, preempt(profile, complete, snapshot, diagnosis));
            }
        } catch (InvalidDeviceRequestException invalid) {
            bindingCycle.failUntilDevicesChange(
                    pod, "running \"DynamicResources\" filter plugin: " + invalid.getMessage());
        } catch (ExtenderException | PluginException failure) {
            bindingCycle.fail(pod, String.valueOf(failure.getMessage()));
        } catch (RuntimeException | StackOverflowError | LinkageError bug) {
            // A failure for one Pod must not stop the loop.
            LOG.error("scheduling {} failed", pod.id(), bug);
            bindingCycle.fail(pod, bug.toString());
        }
    }

    private ScheduleResult decide(
            SchedulingProfile profile, CachedPod pod, ClusterSnapshot snapshot) {
        long start = System.nanoTime();
        ScheduleResult scheduleResult = profile.schedulingAlgorithm().schedulePod(pod, snapshot);
        metrics.attempted(Duration.ofNanos(System.nanoTime() - start));
        return scheduleResult;
    }

    private Preemption.Outcome preempt(
            SchedulingProfile profile,
            CachedPod pod,
            ClusterSnapshot snapshot,
            Diagnosis diagnosis) {
        Preemption preemption = profile.preemption();
        if (preemption == null) {
            return new Preemption.Outcome.NoCandidate("");
        }
        if (cluster.hasTerminatingVictims(pod)) {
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
