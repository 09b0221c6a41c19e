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
 * The system's clock plus all that the test added. Timers run when this clock says so: {@link
 * #advance} fires at once those that fall due.
 */
public final class ClusterClock extends Clock implements DelayScheduler, AutoCloseable {
    /** Longer timers than this never fire; it also keeps dates within what formats can say. */
    private static final Duration LONGEST = Duration.ofDays(365_000);

    private record Timer(Instant due, long order, Runnable task) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparing(Timer::due).thenComparingLong(Timer::order));
    private final Thread thread;
    private volatile Duration ahead = Duration.ZERO;
    private long order;

    /** Starts the thread of the timers. */
    public ClusterClock() {
        thread = Thread.ofPlatform().daemon().name("kaptan-timers").start(this::run);
    }

    /** This clock as its readers see it. */
    public Clock time() {
        return this;
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(ahead);
    }

    /**
     * Moves the clock ahead.
     *
     * @throws IllegalArgumentException for a negative duration: no cluster lives backwards
     */
    public void advance(Duration by) {
        if (by.isNegative()) {
            throw new IllegalArgumentException("time cannot go back by " + by.negated());
        }
        lock.lock();
        try {
            ahead = ahead.plus(by);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void after(Duration delay, Runnable task) {
        var bounded = delay.compareTo(LONGEST) > 0 ? LONGEST : delay;
        lock.lock();
        try {
            timers.add(new Timer(instant().plus(bounded), order++, task));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** How many timers were ever set. */
    public long timersSet() {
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

    /** At most a day, after which the timer is looked at again. */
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

    /** Ends the timers; what waits never runs. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
