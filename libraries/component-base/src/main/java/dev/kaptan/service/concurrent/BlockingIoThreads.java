package dev.kaptan.service.concurrent;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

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

    static Thread.Builder builder(boolean virtual) {
        return virtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    }
}
