package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Looks at cached objects whenever they change, and from time to time, on a thread of its own.
 * Changes that come together cause one look. After a failure it waits a second and begins anew.
 */
public final class CacheSyncLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CacheSyncLoop.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Looks at the state as it is now. */
    @FunctionalInterface
    public interface SyncFunction {

        /** Returns how long to wait for a change before the next look. */
        Duration look() throws InterruptedException;
    }

    private final String name;
    private final Supplier<CacheWatcher> changes;
    private final SyncFunction look;
    private final Thread thread;
    private volatile boolean closed;

    /**
     * @param name of what is followed, for the log
     * @param changes opens a watch; called again where one ends
     */
    public CacheSyncLoop(String name, Supplier<CacheWatcher> changes, SyncFunction look) {
        this.name = name;
        this.changes = changes;
        this.look = look;
        this.thread = BlockingIoThreads.builder().name(name).unstarted(this::follow);
    }

    public void start() {
        thread.start();
    }

    private void follow() {
        try {
            while (true) {
                try (CacheWatcher subscription = changes.get()) {
                    lookWhile(subscription);
                } catch (RuntimeException e) {
                    if (closed) {
                        return;
                    }
                    LOG.warn("{} are not followed for a moment: {}", name, e.toString());
                    Thread.sleep(PAUSE);
                }
            }
        } catch (InterruptedException closed) {
            LOG.debug("{} are not followed any more", name);
        }
    }

    private void lookWhile(CacheWatcher subscription) throws InterruptedException {
        while (!subscription.ended()) {
            subscription.poll(look.look().toNanos());
            while (!subscription.idle()) {
                subscription.poll(0);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
