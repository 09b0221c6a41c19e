package dev.kaptan.client.workqueue;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Work queue metrics under client-go's names, such as {@code workqueue_depth}. */
public final class WorkQueueMetrics {
    /** The subset of client-go's power-of-ten buckets that is useful for comparing queues. */
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1),
        Duration.ofMillis(10),
        Duration.ofMillis(100),
        Duration.ofSeconds(1),
        Duration.ofSeconds(10),
        Duration.ofSeconds(100)
    };

    private final AtomicInteger depth = new AtomicInteger();
    private final Counter adds;
    private final Counter retries;
    private final Timer waited;
    private final Timer worked;

    /**
     * @param queue the queue's name, used as the {@code name} label
     */
    public WorkQueueMetrics(MeterRegistry registry, String queue) {
        var tags = Tags.of("name", queue);
        Gauge.builder("workqueue.depth", depth, AtomicInteger::get)
                .tags(tags)
                .strongReference(true)
                .register(registry);
        adds = registry.counter("workqueue.adds", tags);
        retries = registry.counter("workqueue.retries", tags);
        waited = timer(registry, "workqueue.queue.duration", tags);
        worked = timer(registry, "workqueue.work.duration", tags);
    }

    private static Timer timer(MeterRegistry registry, String name, Tags tags) {
        return Timer.builder(name).tags(tags).serviceLevelObjectives(BUCKETS).register(registry);
    }

    void added() {
        adds.increment();
    }

    void retried() {
        retries.increment();
    }

    void depth(int keys) {
        depth.set(keys);
    }

    void waited(Duration time) {
        waited.record(time);
    }

    void worked(Duration time) {
        worked.record(time);
    }
}
