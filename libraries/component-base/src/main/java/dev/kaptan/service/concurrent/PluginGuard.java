package dev.kaptan.service.concurrent;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Runs the calls of one added plugin on threads of its own, so that the caller survives whatever
 * the plugin throws and waits no longer than its timeout. Thread-safe.
 *
 * <p>They are platform threads, because an endless loop on a virtual thread would occupy a carrier
 * thread that the whole process needs. Idle threads terminate, so there is nothing to close.
 */
public final class PluginGuard {
    private static final Logger LOG = LoggerFactory.getLogger(PluginGuard.class);
    private static final int MAX_THREADS = 512;
    private static final long IDLE_SECONDS = 5;
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The number of calls past their timeout at which a scope accepts no further calls. */
    static final int MAX_STUCK_CALLS = 4;

    private final String name;
    private final Duration timeout;
    private final Predicate<RuntimeException> expected;
    private final Executor threads;
    private final Set<RunningCall> abandoned = ConcurrentHashMap.newKeySet();
    private final AtomicLong nextLog = new AtomicLong(System.nanoTime());

    /**
     * @param deadline as of {@link System#nanoTime}
     */
    private record RunningCall(String scope, long deadline, FutureTask<?> task) {}

    /** Creates the guard of a plugin for which every exception is a failure. */
    public PluginGuard(String name, Duration timeout) {
        this(name, timeout, exception -> false);
    }

    /**
     * Creates a guard.
     *
     * @param expected selects the exceptions that are results of the plugin, and reach the caller
     *     unchanged
     */
    public PluginGuard(String name, Duration timeout, Predicate<RuntimeException> expected) {
        this.name = name;
        this.timeout = timeout;
        this.expected = expected;
        this.threads =
                new ThreadPoolExecutor(
                        0,
                        MAX_THREADS,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new SynchronousQueue<>(),
                        Thread.ofPlatform()
                                .daemon()
                                .inheritInheritableThreadLocals(false)
                                .name("plugin-" + name + "-", 0)
                                .factory());
    }

    /** Runs a call without a result, as {@link #call(String, Callable)} does. */
    public void run(String scope, Runnable work) {
        call(
                scope,
                () -> {
                    work.run();
                    return true;
                });
    }

    /**
     * Runs a call and returns its result. If the timeout expires or the caller is interrupted, the
     * call is interrupted and abandoned.
     *
     * @param scope what the call is about, such as a Pod. Calls that outlast their timeout make
     *     only calls of the same scope fail early
     * @throws PluginException if the call throws, returns null or is abandoned, or too many earlier
     *     calls are still running
     */
    public <T> T call(String scope, Callable<T> work) {
        if (stuckCalls(scope) >= MAX_STUCK_CALLS) {
            throw failure("earlier calls timed out and are still running", null);
        }
        var task = new FutureTask<>(() -> Objects.requireNonNull(work.call(), "returned null"));
        var call = new RunningCall(scope, System.nanoTime() + timeout.toNanos(), task);
        var ended = new AtomicBoolean();
        try {
            threads.execute(() -> {
                task.run();
                ended.set(true);
                abandoned.remove(call);
            });
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException full) {
            throw failure(MAX_THREADS + " calls are still running", null);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException result && expected.test(result)) {
                throw result;
            }
            throw failure(String.valueOf(failed.getCause()), failed.getCause());
        } catch (TimeoutException late) {
            abandon(call, ended);
            throw failure("timed out after " + timeout.toMillis() + " ms", null);
        } catch (InterruptedException stopping) {
            abandon(call, ended);
            Thread.currentThread().interrupt();
            throw new PluginException(name, "the call was cancelled", stopping);
        }
    }

    private void abandon(RunningCall call, AtomicBoolean ended) {
        abandoned.add(call);
        if (ended.get()) {
            abandoned.remove(call);
        }
        call.task().cancel(true);
    }

    /** A call that its caller cancelled early is not stuck: any client can cause those. */
    private long stuckCalls(String scope) {
        long now = System.nanoTime();
        return abandoned.stream()
                .filter(call -> call.scope().equals(scope) && now - call.deadline() >= 0)
                .count();
    }

    /** Logs the stack trace, which the caller's message lacks, at a limited rate. */
    private PluginException failure(String problem, @Nullable Throwable cause) {
        var failure = new PluginException(name, problem, cause);
        long next = nextLog.get();
        long now = System.nanoTime();
        if (now - next >= 0 && nextLog.compareAndSet(next, now + LOG_INTERVAL_NANOS)) {
            LOG.warn("{}", failure.getMessage(), cause);
        }
        return failure;
    }

    /** The failure of a call, with a message such as {@code plugin "X" failed: timed out ...}. */
    public static final class PluginException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates the failure of the plugin with this name. */
        public PluginException(String plugin, String problem, @Nullable Throwable cause) {
            super("plugin \"" + plugin + "\" failed: " + problem, cause, false, false);
        }
    }
}
