package dev.kaptan.client.workqueue;

import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.plugin.controller.Reconciler;

import io.micrometer.core.instrument.MeterRegistry;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Creates the controllers and work queues of a component, which share one timer thread and meter
 * registry.
 */
public final class ControllerFactory implements AutoCloseable {
    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Runnable stop;
    private final DelayScheduler delayer;

    /** The newest queue of each name. A later leadership term replaces the earlier one's. */
    private final Map<String, WorkQueue<?>> queues = new ConcurrentHashMap<>();

    /**
     * @param clock a monotonic clock, such as {@link dev.kaptan.service.MonotonicClock}
     */
    public ControllerFactory(MeterRegistry registry, InstantSource clock, String component) {
        this.registry = registry;
        this.clock = clock;
        ScheduledExecutorService timers = DelayScheduler.timerThread(component + "-timers");
        this.stop = timers::shutdownNow;
        this.delayer = DelayScheduler.over(timers);
    }

    /** Creates a factory with a caller-supplied clock and scheduler. */
    public ControllerFactory(MeterRegistry registry, InstantSource clock, DelayScheduler delayer) {
        this.registry = registry;
        this.clock = clock;
        this.stop = () -> {};
        this.delayer = delayer;
    }

    /** Creates an unstarted controller with its own queue and client-go's per-key backoff. */
    public <K> Controller<K> controller(String name, int workers, Reconciler<K> reconciler) {
        var metrics = new WorkQueueMetrics(registry, name);
        var queue = new WorkQueue<K>(Backoff.PER_KEY, delayer, clock, metrics);
        queues.put(name, queue);
        return new Controller<>(name, workers, queue, reconciler, metrics);
    }

    /** Returns the names of the controllers that have a key ready or in progress. */
    public List<String> busy() {
        return queues.entrySet().stream()
                .filter(each -> each.getValue().hasWork())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the monotonic clock of the work queues. It does not track the time of day. */
    public InstantSource monotonicClock() {
        return clock;
    }

    /** Returns the registry for the component's own metrics and those of its queues. */
    public MeterRegistry meters() {
        return registry;
    }

    public DelayScheduler delayer() {
        return delayer;
    }

    /** Stops the timer thread. Does not close the controllers. */
    @Override
    public void close() {
        stop.run();
    }
}
