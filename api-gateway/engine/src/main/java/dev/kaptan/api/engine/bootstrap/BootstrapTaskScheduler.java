package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;

/** Periodically recreates essential cluster objects that have been deleted. */
public final class BootstrapTaskScheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapTaskScheduler.class);

    /**
     * The interval between checks for deleted objects; upstream uses 10 to 60 seconds. One check
     * reads about 200 objects from memory.
     */
    private static final Duration PERIOD = Duration.ofSeconds(5);

    /** Limits the wait for the shutdown task, in case the store is unresponsive. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

    private final List<Thread> threads;
    private final Runnable onShutdown;

    /** Starts each task on its own thread, so that a slow webhook delays only one task. */
    BootstrapTaskScheduler(List<Runnable> tasks, Runnable onShutdown) {
        this.onShutdown = onShutdown;
        this.threads =
                tasks.stream()
                        .map(task ->
                                BlockingIoThreads.builder()
                                        .name("restorer")
                                        .start(() -> runPeriodically(task)))
                        .toList();
    }

    private static void runPeriodically(Runnable restore) {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                try {
                    restore.run();
                } catch (RuntimeException away) {
                    LOG.debug(
                            "Failed to restore bootstrap objects, will retry: {}",
                            away.getMessage());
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
            BlockingIoThreads.builder()
                    .name("bootstrap-shutdown")
                    .start(onShutdown)
                    .join(SHUTDOWN_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
