package dev.kaptan.agent.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Records container relists as the kubelet's {@code kubelet_pleg_relist_*} metrics. An idle node
 * relists once a minute, whereas upstream relists every second.
 */
public final class PlegMetrics implements Consumer<Duration> {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofMillis(2500),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(70)
    };

    private final Timer durations;
    private final Timer intervals;
    private long lastStart;

    public PlegMetrics(MeterRegistry registry) {
        this.durations =
                timer(registry, "kubelet.pleg.relist.duration", "Time to relist all containers");
        this.intervals =
                timer(registry, "kubelet.pleg.relist.interval", "Interval between two relists");
    }

    private static Timer timer(MeterRegistry registry, String name, String description) {
        return Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    @Override
    public synchronized void accept(Duration took) {
        durations.record(took);
        long start = System.nanoTime() - took.toNanos();
        if (lastStart != 0) {
            intervals.record(Math.max(0, start - lastStart), TimeUnit.NANOSECONDS);
        }
        lastStart = start;
    }
}
