package dev.kaptan.service.concurrent;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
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

    /** The number of abandoned calls at which a scope accepts no further calls. */
    static final int MAX_STUCK_CALLS = 16;

    private final String name;
    private final Duration timeout;
    private final Predicate<RuntimeException> expected;
    private final Executor threads;
    private final Map<String, Integer> stuckCalls = new ConcurrentHashMap<>();
    private final AtomicLong nextLog = new AtomicLong(System.nanoTime());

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
    public void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    /** Runs a call, as {@link #call(String, Callable)} does. */
    public <T> T call(Callable<T> work) {
        return call("", work);
    }

    /**
     * Runs a call and returns its result. If the timeout expires or the caller is interrupted, the
     * call is interrupted and abandoned.
     *
     * @param scope calls that ignore the interrupt make only calls of the same scope fail early
     * @throws PluginException if the call throws, returns null or is abandoned, or too many earlier
     *     calls are still running
     */
    public <T> T call(String scope, Callable<T> work) {
        if (stuckCalls.getOrDefault(scope, 0) >= MAX_STUCK_CALLS) {
            throw failure("earlier calls timed out and are still running", null);
        }
        var task = new FutureTask<>(() -> Objects.requireNonNull(work.call(), "returned null"));
        var settled = new AtomicBoolean();
        try {
            threads.execute(() -> {
                task.run();
                if (settled.getAndSet(true)) {
                    countStuck(scope, -1);
                }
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
            abandon(scope, task, settled);
            throw failure("timed out after " + timeout.toMillis() + " ms", null);
        } catch (InterruptedException stopping) {
            abandon(scope, task, settled);
            Thread.currentThread().interrupt();
            throw new PluginException(name, "the call was cancelled", stopping);
        }
    }

    private void abandon(String scope, FutureTask<?> task, AtomicBoolean settled) {
        if (!settled.getAndSet(true)) {
            countStuck(scope, 1);
        }
        task.cancel(true);
    }

    private void countStuck(String scope, int change) {
        stuckCalls.merge(scope, change, (one, other) -> one + other == 0 ? null : one + other);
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
