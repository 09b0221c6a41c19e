package dev.kaptan.service.concurrent;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Threads for code that mostly waits: for a request, an answer, an event.
 *
 * <p>They are virtual from Java 24 on. Before, a virtual thread that waits within {@code
 * synchronized} keeps the processor's carrier thread (JEP 491). Streams of the JDK's HTTP client
 * and server wait so, and as many of them as there are processors stop every virtual thread of the
 * JVM. There, these are platform threads.
 *
 * <p>None of them keeps a JVM from ending.
 */
public final class BlockingIoThreads {
    private static final int WITHOUT_PINNING = 24;

    private static final boolean VIRTUAL = virtualOn(Runtime.version());

    private BlockingIoThreads() {}

    static boolean virtualOn(Runtime.Version java) {
        return java.feature() >= WITHOUT_PINNING;
    }

    /** Makes threads of the kind that suits this JVM. */
    public static Thread.Builder builder() {
        return builder(VIRTUAL);
    }

    /**
     * Makes a thread for each task; closing it waits for them.
     *
     * @param name of the threads, which a number follows
     */
    public static ExecutorService perTask(String name) {
        return Executors.newThreadPerTaskExecutor(builder().name(name + "-", 0).factory());
    }

    static Thread.Builder builder(boolean virtual) {
        return virtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    }
}
