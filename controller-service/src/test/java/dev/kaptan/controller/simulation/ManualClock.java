package dev.kaptan.controller.simulation;

import dev.kaptan.client.workqueue.DelayScheduler;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A clock that advances only when a test moves it, and then runs all tasks that are due. */
public final class ManualClock extends Clock implements DelayScheduler {
    private record ScheduledTask(Instant due, Runnable run) {}

    /** If the controllers never become idle, the clock advances anyway after this time. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(1);

    private final PriorityQueue<ScheduledTask> tasks =
            new PriorityQueue<>(Comparator.comparing(ScheduledTask::due));
    private volatile BooleanSupplier idle = () -> true;
    private Instant now;

    ManualClock(Instant now) {
        this.now = now;
    }

    @Override
    public synchronized Instant instant() {
        return now;
    }

    @Override
    public synchronized void after(Duration delay, Runnable task) {
        tasks.add(new ScheduledTask(now.plus(delay), task));
    }

    /** Returns the number of scheduled tasks. */
    public synchronized int pendingTasks() {
        return tasks.size();
    }

    /**
     * Sets the idle condition. A controller that has just read the clock would otherwise schedule
     * its timer too late.
     */
    void advanceOnlyWhen(BooleanSupplier isQuiet) {
        idle = isQuiet;
    }

    /** Advances the clock and then runs the due tasks, as if the host had been suspended. */
    public void advance(Duration time) {
        long end = System.nanoTime() + IDLE_TIMEOUT.toNanos();
        while (!idle.getAsBoolean() && System.nanoTime() < end) {
            LockSupport.parkNanos(100_000);
        }
        due(time).forEach(task -> task.run.run());
    }

    private synchronized List<ScheduledTask> due(Duration time) {
        now = now.plus(time);
        var due = new ArrayList<ScheduledTask>();
        while (!tasks.isEmpty() && !tasks.peek().due.isAfter(now)) {
            due.add(tasks.poll());
        }
        return due;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException();
    }
}
