package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;

/** Makes again, from time to time, what a cluster cannot do without and somebody deleted. */
public final class BootstrapObjectRestorer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapObjectRestorer.class);

    /** A look reads some 200 objects from memory. Upstream's servers look every 10 s to 60 s. */
    private static final Duration PERIOD = Duration.ofSeconds(5);

    /** A store that does not answer must not keep the server from ending. */
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private final List<Thread> threads;
    private final Runnable farewell;

    /** Each task has its own thread, so that one that waits for a webhook delays no other. */
    BootstrapObjectRestorer(List<Runnable> tasks, Runnable farewell) {
        this.farewell = farewell;
        this.threads =
                tasks.stream()
                        .map(task ->
                                BlockingIoThreads.builder().name("restorer").start(() -> keep(task)))
                        .toList();
    }

    private static void keep(Runnable restore) {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                try {
                    restore.run();
                } catch (RuntimeException away) {
                    LOG.debug(
                            "objects of every cluster are looked at again: {}", away.getMessage());
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            BlockingIoThreads.builder().name("farewell").start(farewell).join(FAREWELL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
