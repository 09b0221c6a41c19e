package dev.kaptan.junit.time;

import dev.kaptan.client.workqueue.DelayScheduler;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The system clock plus the offset that the test has added. Timers follow this clock, so {@link
 * #advance} immediately fires those that become due.
 */
public final class AdvanceableClock extends Clock implements DelayScheduler, AutoCloseable {
    /** The maximum timer delay. It means "never" but cannot overflow an Instant. */
    private static final Duration MAX_DELAY = Duration.ofDays(365_000);

    private record Timer(Instant due, long order, Runnable task) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparing(Timer::due).thenComparingLong(Timer::order));
    private final Thread thread;
    private volatile Duration offset = Duration.ZERO;
    private long order;

    /** Starts the timer thread. */
    public AdvanceableClock() {
        thread = Thread.ofPlatform().daemon().name("kaptan-timers").start(this::run);
    }

    /** Returns this clock as a plain {@link Clock}. */
    public Clock time() {
        return this;
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(offset);
    }

    /**
     * Advances the clock.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    public void advance(Duration by) {
        if (by.isNegative()) {
            throw new IllegalArgumentException("time cannot go back by " + by.negated());
        }
        lock.lock();
        try {
            offset = offset.plus(by);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void after(Duration delay, Runnable task) {
        var bounded = delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
        lock.lock();
        try {
            timers.add(new Timer(instant().plus(bounded), order++, task));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the total number of timers scheduled so far. */
    public long scheduledTimerCount() {
        lock.lock();
        try {
            return order;
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (true) {
                next().task.run();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private Timer next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                var first = timers.peek();
                if (first == null) {
                    changed.await();
                } else if (first.due.isAfter(instant())) {
                    changed.awaitNanos(nanosUntil(first.due));
                } else {
                    return timers.remove();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the nanoseconds until the due time, capped at one day to avoid overflow. */
    private long nanosUntil(Instant due) {
        var left = Duration.between(instant(), due);
        return (left.compareTo(Duration.ofDays(1)) > 0 ? Duration.ofDays(1) : left).toNanos();
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("the cluster's clock is in UTC");
    }

    /** Stops the timer thread. Pending timers never run. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
