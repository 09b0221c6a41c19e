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

/** Time that passes when a test says so; everything that is due runs then. */
public final class ManualClock extends Clock implements DelayScheduler {
    private record ScheduledTask(Instant due, Runnable run) {}

    /** Time passes at last where somebody always works. */
    private static final Duration QUIET_WITHIN = Duration.ofSeconds(1);

    private final PriorityQueue<ScheduledTask> tasks = new PriorityQueue<>(Comparator.comparing(ScheduledTask::due));
    private volatile BooleanSupplier quiet = () -> true;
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

    /** How many tasks wait. */
    public synchronized int waiting() {
        return tasks.size();
    }

    /** Who has just read this clock sets a timer by it, late if time passes in between. */
    void passWhen(BooleanSupplier isQuiet) {
        quiet = isQuiet;
    }

    /** Moves time; the tasks run after, as if the machine had slept. */
    public void pass(Duration time) {
        long end = System.nanoTime() + QUIET_WITHIN.toNanos();
        while (!quiet.getAsBoolean() && System.nanoTime() < end) {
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
