package dev.kaptan.agent.boot.metrics;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.trace.TracedPod;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Times each round of work on a Pod, under the kubelet's {@code kubelet_pod_worker_duration_*}. */
public record PodWorkerMetrics(PodTracer trace, Timer rounds) implements PodTracer {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(30)
    };

    private static final Duration[] STARTS = {
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(2),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30),
        Duration.ofMinutes(1),
        Duration.ofMinutes(5),
        Duration.ofMinutes(20)
    };

    public static PodWorkerMetrics of(PodTracer trace, MeterRegistry registry) {
        return new PodWorkerMetrics(
                trace,
                Timer.builder("kubelet.pod.worker.duration")
                        .description("Time of a round of work on a Pod")
                        .tag("operation_type", "sync")
                        .serviceLevelObjectives(BUCKETS)
                        .register(registry));
    }

    /** The kubelet's {@code kubelet_pod_start_duration_seconds}. */
    public static Timer starts(MeterRegistry registry) {
        return Timer.builder("kubelet.pod.start.duration")
                .description("Time from the first sight of a Pod until it runs")
                .serviceLevelObjectives(STARTS)
                .register(registry);
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T of(
            TracedPod pod, String name, TracedOperation<T, X> work) throws X {
        long start = System.nanoTime();
        try {
            return trace.of(pod, name, work);
        } finally {
            rounds.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T part(String name, TracedOperation<T, X> work)
            throws X {
        return trace.part(name, work);
    }
}
