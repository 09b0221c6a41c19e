package dev.kaptan.client.workqueue;

import dev.kaptan.helpers.time.Backoff;

import io.micrometer.core.instrument.MeterRegistry;

import java.time.InstantSource;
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
        return new Controller<>(name, workers, queue, reconciler, metrics);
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
