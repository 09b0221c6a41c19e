package dev.kaptan.client.workqueue;

import io.micrometer.core.instrument.MeterRegistry;

import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;

/** Makes the controllers and queues of a component, which share one timer thread and its meters. */
public final class ControllerFactory implements AutoCloseable {
    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Runnable stop;
    private final DelayScheduler delayer;

    /**
     * @param clock that nobody sets, such as {@link dev.kaptan.service.MonotonicClock}
     */
    public ControllerFactory(MeterRegistry registry, InstantSource clock, String component) {
        this.registry = registry;
        this.clock = clock;
        ScheduledExecutorService timers = DelayScheduler.timerThread(component + "-timers");
        this.stop = timers::shutdownNow;
        this.delayer = DelayScheduler.over(timers);
    }

    /** Makes controllers whose time passes as the caller says. */
    public ControllerFactory(MeterRegistry registry, InstantSource clock, DelayScheduler delayer) {
        this.registry = registry;
        this.clock = clock;
        this.stop = () -> {};
        this.delayer = delayer;
    }

    /** A controller over a queue of its own with client-go's per-key back-off; not started. */
    public <K> Controller<K> controller(String name, int workers, Reconciler<K> reconciler) {
        var metrics = new WorkQueueMetrics(registry, name);
        var queue = new WorkQueue<K>(Backoff.PER_KEY, delayer, clock, metrics);
        return new Controller<>(name, workers, queue, reconciler, metrics);
    }

    /** A queue without workers, for a component that takes its keys itself. */
    public <K> WorkQueue<K> queue(String name, Backoff backoff) {
        return new WorkQueue<>(backoff, delayer, clock, new WorkQueueMetrics(registry, name));
    }

    /** Tells how long something lasts, as the timer does; not what time it is. */
    public InstantSource steadyClock() {
        return clock;
    }

    /** Where a component shows its own figures beside those of its queues. */
    public MeterRegistry meters() {
        return registry;
    }

    /** The shared timer. */
    public DelayScheduler delayer() {
        return delayer;
    }

    /** Stops the timers; the owners of the controllers close them. */
    @Override
    public void close() {
        stop.run();
    }
}
