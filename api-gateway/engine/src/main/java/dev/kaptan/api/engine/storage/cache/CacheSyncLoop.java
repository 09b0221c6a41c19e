package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Runs a sync function on its own thread, periodically and whenever cached objects change. Changes
 * that arrive together cause one sync. After a failure, the loop restarts after one second.
 */
public final class CacheSyncLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CacheSyncLoop.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** One pass of the loop. */
    @FunctionalInterface
    public interface SyncFunction {

        /** Returns how long to wait for a change before the next sync. */
        Duration sync() throws InterruptedException;
    }

    private final String name;
    private final Supplier<CacheWatcher> changes;
    private final SyncFunction sync;
    private final Thread thread;
    private volatile boolean closed;

    /**
     * Creates the loop without starting it.
     *
     * @param name the name used in log messages
     * @param changes opens a watch; called again when the watch ends
     */
    public CacheSyncLoop(String name, Supplier<CacheWatcher> changes, SyncFunction sync) {
        this.name = name;
        this.changes = changes;
        this.sync = sync;
        this.thread = BlockingIoThreads.builder().name(name).unstarted(this::runLoop);
    }

    public void start() {
        thread.start();
    }

    private void runLoop() {
        try {
            while (true) {
                try (CacheWatcher cacheWatcher = changes.get()) {
                    syncUntilEnded(cacheWatcher);
                } catch (RuntimeException e) {
                    if (closed) {
                        return;
                    }
                    LOG.warn("{} are not followed for a moment: {}", name, e.toString());
                    Thread.sleep(RETRY_DELAY);
                }
            }
        } catch (InterruptedException closed) {
            LOG.debug("{} are not followed any more", name);
        }
    }

    private void syncUntilEnded(CacheWatcher cacheWatcher) throws InterruptedException {
        while (!cacheWatcher.ended()) {
            cacheWatcher.poll(sync.sync().toNanos());
            while (!cacheWatcher.idle()) {
                cacheWatcher.poll(0);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
