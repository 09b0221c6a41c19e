package dev.kaptan.differential.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.workqueue.DelayScheduler;

import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A clock that moves only while all of its threads wait, and the executor of those threads. So a
 * minute of backoffs and probes takes milliseconds, and a busy host cannot change the outcome.
 */
final class VirtualTime extends Clock implements DelayScheduler, AutoCloseable {
    private record Timer(Instant due, long order, Runnable task) {}

    private final Queue<Timer> timers =
            new PriorityBlockingQueue<>(
                    16, Comparator.comparing(Timer::due).thenComparingLong(Timer::order));
    private final Set<Thread> started = ConcurrentHashMap.newKeySet();
    private final AtomicInteger realWaits = new AtomicInteger();

    /** Counts the uses of this object, by which a thread shows that it ran between two scans. */
    private final AtomicLong activity = new AtomicLong();

    private volatile Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    /** A virtual thread is RUNNABLE as soon as it is unparked, which a platform thread is not. */
    final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(task -> {
                var thread = Thread.ofVirtual().unstarted(task);
                started.add(thread);
                activity.incrementAndGet();
                return thread;
            });

    @Override
    public Instant instant() {
        activity.incrementAndGet();
        return now;
    }

    double seconds() {
        return now.toEpochMilli() / 1000.0;
    }

    @Override
    public void after(Duration delay, Runnable task) {
        timers.add(new Timer(now.plus(delay), activity.incrementAndGet(), task));
    }

    void sleep(Duration time) {
        await(new CompletableFuture<>(), time);
    }

    /** Returns whether the future completed before the timeout. */
    boolean await(CompletableFuture<?> done, Duration timeout) {
        var elapsed = new CompletableFuture<>();
        after(timeout, () -> elapsed.complete(null));
        try {
            CompletableFuture.anyOf(done, elapsed).get();
        } catch (InterruptedException | ExecutionException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the scenario has ended");
        }
        return done.isDone();
    }

    /** Keeps the time from moving during a call that waits for something else, such as a socket. */
    <T> T during(Supplier<T> call) {
        realWaits.incrementAndGet();
        try {
            return call.get();
        } finally {
            activity.incrementAndGet();
            realWaits.decrementAndGet();
        }
    }

    /** Returns a proxy whose calls are all made {@link #during}. */
    <T> T duringCalls(Class<T> type, T target) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) ->
                                during(() ->
                                        ReflectionSupport.invokeMethod(
                                                method, target, arguments))));
    }

    /** Runs the next timer, or moves by the limit if none is due until then. */
    void advance(Duration limit) {
        var next = timers.peek();
        if (next == null || next.due().isAfter(now.plus(limit))) {
            now = now.plus(limit);
            return;
        }
        now = next.due().isAfter(now) ? next.due() : now;
        timers.remove(next);
        next.task().run();
        awaitIdle();
    }

    /** A scan can miss work that moves between threads, so several must agree. */
    void awaitIdle() {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (int idleScans = 0; idleScans < 3; ) {
            long before = activity.get();
            started.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
            boolean idle =
                    started.stream().allMatch(VirtualTime::isWaiting)
                            && realWaits.get() == 0
                            && activity.get() == before;
            idleScans = idle ? idleScans + 1 : 0;
            if (!idle) {
                assertThat(System.nanoTime() - deadline)
                        .as("the agent does not come to wait")
                        .isNegative();
                LockSupport.parkNanos(50_000);
            }
        }
    }

    private static boolean isWaiting(Thread thread) {
        var state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
