package dev.kaptan.gateway.store;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Records store calls in upstream's {@code etcd_request_duration_seconds} and in traces. */
public final class StoreCallMonitor {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(2),
        Duration.ofSeconds(10)
    };

    private final MeterRegistry meters;
    private final Map<String, Timer> timers = new ConcurrentHashMap<>();

    public StoreCallMonitor(MeterRegistry meters) {
        this.meters = meters;
    }

    /** Runs a call and records its duration, even if it fails. */
    public <R> R timed(String operation, Supplier<R> call) {
        long start = System.nanoTime();
        try {
            return call.get();
        } finally {
            long nanos = System.nanoTime() - start;
            timers.computeIfAbsent(operation, this::timer).record(nanos, TimeUnit.NANOSECONDS);
            StoreCallRecorder.recordCall(operation, nanos);
        }
    }

    private Timer timer(String operation) {
        return Timer.builder("etcd.request.duration")
                .description("Store request latency by operation")
                .tag("operation", operation)
                .serviceLevelObjectives(BUCKETS)
                .register(meters);
    }
}
