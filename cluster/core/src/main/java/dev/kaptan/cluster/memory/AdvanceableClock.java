package dev.kaptan.cluster.memory;

import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.helpers.UserException;

import org.slf4j.LoggerFactory;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Another clock plus the offset that the test has added. Timers follow this clock, so {@link
 * #advance} immediately fires those that become due.
 */
public final class AdvanceableClock extends Clock implements DelayScheduler, AutoCloseable {
    /** The maximum timer delay. It means "never" but cannot overflow an Instant. */
    private static final Duration MAX_DELAY = Duration.ofDays(365_000);

    /** The longest delay of a timer that counts as unfinished work, such as a retry or a batch. */
    private static final Duration SHORT_DELAY = Duration.ofSeconds(1);

    private static final Duration BASE_POLL_INTERVAL = Duration.ofMillis(20);

    private record Timer(Instant due, long order, boolean isShort, Runnable task) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparing(Timer::due).thenComparingLong(Timer::order));
    private final Thread thread;
    private final InstantSource base;
    private volatile Duration offset = Duration.ZERO;
    private long order;
    private boolean firing;

    /** Starts the timer thread of a clock that follows the system's. */
    public AdvanceableClock() {
        this(Clock.systemUTC());
    }

    /** Starts the timer thread. The base may stand still or jump. */
    public AdvanceableClock(InstantSource base) {
        this.base = base;
        thread = Thread.ofPlatform().daemon().name("kaptan-timers").start(this::run);
    }

    @Override
    public Instant instant() {
        return base.instant().plus(offset);
    }

    /**
     * Advances the clock.
     *
     * @throws UserException if the duration is negative or exceeds 1,000 years
     */
    public void advance(Duration by) {
        if (by.isNegative() || by.compareTo(MAX_DELAY) > 0) {
            throw new UserException("the clock advances by 0 to 1,000 years, not by " + by);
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
            timers.add(
                    new Timer(
                            instant().plus(bounded),
                            order++,
                            delay.compareTo(SHORT_DELAY) <= 0,
                            task));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether no timer is due, running or was set for a second or less. */
    public boolean isIdle() {
        lock.lock();
        try {
            var now = instant();
            return !firing
                    && timers.stream().allMatch(each -> !each.isShort && each.due.isAfter(now));
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (true) {
                fire(next());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static void fire(Timer timer) {
        try {
            timer.task.run();
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(AdvanceableClock.class).warn("a timer task failed", e);
        }
    }

    private Timer next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            firing = false;
            while (true) {
                var first = timers.peek();
                if (first == null) {
                    changed.await();
                } else if (first.due.isAfter(instant())) {
                    changed.awaitNanos(nanosUntil(first.due));
                } else {
                    firing = true;
                    return timers.remove();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns how long to wait for a timer. Only the system clock keeps pace with that wait. */
    private long nanosUntil(Instant due) {
        var limit = base.equals(Clock.systemUTC()) ? Duration.ofDays(1) : BASE_POLL_INTERVAL;
        var left = Duration.between(instant(), due);
        return (left.compareTo(limit) > 0 ? limit : left).toNanos();
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        InstantSource source = this::instant;
        return source.withZone(zone);
    }

    /** Stops the timer thread. Pending timers never run. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
