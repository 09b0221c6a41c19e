package dev.kaptan.client.workqueue;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs short tasks after a delay. Work queues use it as their timer. */
@FunctionalInterface
public interface DelayScheduler {

    /** Runs the task once after the delay; the task must not block. */
    void after(Duration delay, Runnable task);

    /**
     * Returns a scheduler backed by an executor. Tasks submitted after its shutdown are dropped.
     */
    static DelayScheduler over(ScheduledExecutorService executor) {
        return (delay, task) -> {
            if (!executor.isShutdown()) {
                // The conversion saturates at 292 years instead of overflowing.
                long nanos = TimeUnit.NANOSECONDS.convert(delay);
                executor.schedule(task, nanos, TimeUnit.NANOSECONDS);
            }
        };
    }

    /** Creates the single-threaded executor that runs all timers of a component. */
    static ScheduledExecutorService timerThread(String name) {
        var executor =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name(name).factory());
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }
}
