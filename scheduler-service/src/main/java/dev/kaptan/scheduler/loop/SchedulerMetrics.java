package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.queue.QueueSizes;
import dev.kaptan.scheduler.queue.QueuedPod;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** The scheduler's metrics, under kube-scheduler's names. */
public final class SchedulerMetrics {

    private static final Duration[] BUCKETS =
            IntStream.range(0, 15)
                    .mapToObj(i -> Duration.ofMillis(1L << i))
                    .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Map<String, Counter> attemptsByResult = new ConcurrentHashMap<>();
    private final Counter preempted;
    private final Timer attempt;
    private final Timer algorithm;
    private final Timer sinceQueued;
    private final DistributionSummary attempts;

    /**
     * Registers the metrics.
     *
     * @param profiles the profiles whose counters are initialized to 0
     */
    public SchedulerMetrics(MeterRegistry registry, InstantSource clock, String... profiles) {
        this.registry = registry;
        this.clock = clock;
        for (String profile : profiles) {
            counter("scheduled", profile);
            counter("unschedulable", profile);
            counter("error", profile);
        }
        this.preempted =
                Counter.builder("scheduler.preemption.victims")
                        .description("Pods evicted by preemption")
                        .register(registry);
        this.attempt =
                timer("scheduler.scheduling.attempt.duration")
                        .description("Time to select a Node, excluding binding")
                        .register(registry);
        this.algorithm =
                timer("scheduler.scheduling.algorithm.duration")
                        .description(
                                "Time to select a Node; equal to the attempt duration, provided for"
                                        + " dashboards")
                        .register(registry);
        this.sinceQueued =
                timer("scheduler.pod.scheduling.sli.duration")
                        .description("Time from first queueing a Pod until it is bound")
                        .register(registry);
        this.attempts =
                DistributionSummary.builder("scheduler.pod.scheduling.attempts")
                        .description("Attempts until a Pod was bound")
                        .register(registry);
    }

    private Counter counter(String result, String profile) {
        return attemptsByResult.computeIfAbsent(
                result + " " + profile,
                unseen ->
                        Counter.builder("scheduler.schedule.attempts")
                                .description("Attempts to schedule Pods, by result")
                                .tag("result", result)
                                .tag("profile", profile)
                                .register(registry));
    }

    private static Timer.Builder timer(String name) {
        return Timer.builder(name).serviceLevelObjectives(BUCKETS);
    }

    void watch(Supplier<QueueSizes> queue) {
        gauge("active", queue, QueueSizes::active);
        gauge("backoff", queue, QueueSizes::backoff);
        gauge("unschedulable", queue, QueueSizes::unschedulable);
        gauge("gated", queue, QueueSizes::gated);
    }

    private void gauge(String name, Supplier<QueueSizes> queue, ToIntFunction<QueueSizes> size) {
        Gauge.builder("scheduler.pending.pods", () -> size.applyAsInt(queue.get()))
                .description("Pending Pods, by queue")
                .tag("queue", name)
                .register(registry);
    }

    void attempted(Duration took) {
        attempt.record(took);
        algorithm.record(took);
    }

    void scheduled(QueuedPod pod) {
        counter("scheduled", pod.pod().schedulerName()).increment();
        sinceQueued.record(Duration.between(pod.firstQueuedAt(), clock.instant()));
        attempts.record(pod.attempts());
    }

    void unschedulable(CachedPod pod) {
        counter("unschedulable", pod.schedulerName()).increment();
    }

    void preempted() {
        preempted.increment();
    }

    void failed(CachedPod pod) {
        counter("error", pod.schedulerName()).increment();
    }
}
