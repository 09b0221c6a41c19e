package dev.kaptan.agent.metrics;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.trace.TracedPod;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Times each Pod sync as the kubelet's {@code kubelet_pod_worker_duration_*}. */
public record PodWorkerMetrics(PodTracer trace, Timer syncTimer) implements PodTracer {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(30)
    };

    private static final Duration[] START_BUCKETS = {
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
                        .description("Time to sync a Pod")
                        .tag("operation_type", "sync")
                        .serviceLevelObjectives(BUCKETS)
                        .register(registry));
    }

    /** Registers the timer for the kubelet's {@code kubelet_pod_start_duration_seconds}. */
    public static Timer startTimer(MeterRegistry registry) {
        return Timer.builder("kubelet.pod.start.duration")
                .description("Time from first seeing a Pod until it is running")
                .serviceLevelObjectives(START_BUCKETS)
                .register(registry);
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T trace(
            TracedPod pod, String name, TracedOperation<T, X> tracedOperation) throws X {
        long start = System.nanoTime();
        try {
            return trace.trace(pod, name, tracedOperation);
        } finally {
            syncTimer.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T traceChild(
            String name, TracedOperation<T, X> tracedOperation) throws X {
        return trace.traceChild(name, tracedOperation);
    }
}
