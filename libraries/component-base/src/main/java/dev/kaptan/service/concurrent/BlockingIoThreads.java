package dev.kaptan.service.concurrent;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates daemon threads for code that mostly blocks on a request, a response or an event.
 *
 * <p>They are virtual threads on Java 24 and later, and platform threads on earlier versions.
 * Before Java 24, a virtual thread that blocks inside {@code synchronized} pins its carrier thread
 * (JEP 491). The JDK's HTTP client and server streams block that way, so one such stream per CPU
 * would stall all virtual threads.
 */
public final class BlockingIoThreads {
    private static final int FIRST_JAVA_WITHOUT_PINNING = 24;

    private static final boolean VIRTUAL = usesVirtualThreads(Runtime.version());

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(1);

    private BlockingIoThreads() {}

    static boolean usesVirtualThreads(Runtime.Version java) {
        return java.feature() >= FIRST_JAVA_WITHOUT_PINNING;
    }

    /** Returns a builder for the thread type that suits this JVM. */
    public static Thread.Builder builder() {
        return builder(VIRTUAL);
    }

    /**
     * Returns a thread-per-task executor; closing it waits for its tasks.
     *
     * @param name the thread name prefix
     */
    public static ExecutorService perTask(String name) {
        return Executors.newThreadPerTaskExecutor(builder().name(name + "-", 0).factory());
    }

    /**
     * Returns an executor that has no thread while it is idle. With one thread, it runs its tasks
     * in order. Its threads get the caller's context class loader, whichever thread submits a task.
     * It drops the tasks that are submitted after its shutdown.
     *
     * @param name the thread name prefix
     * @param threads how many tasks run at the same time
     */
    public static ExecutorService onDemand(String name, int threads) {
        var factory = builder().name(name + "-", 0).inheritInheritableThreadLocals(false).factory();
        var loader = Thread.currentThread().getContextClassLoader();
        var executor =
                new ThreadPoolExecutor(
                        // A new core thread would run its first task ahead of the queued ones.
                        threads == 1 ? 0 : threads,
                        threads,
                        IDLE_TIMEOUT.toMillis(),
                        TimeUnit.MILLISECONDS,
                        new LinkedBlockingQueue<>(),
                        task -> {
                            var thread = factory.newThread(task);
                            thread.setContextClassLoader(loader);
                            return thread;
                        },
                        new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    static Thread.Builder builder(boolean virtual) {
        return virtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    }
}
