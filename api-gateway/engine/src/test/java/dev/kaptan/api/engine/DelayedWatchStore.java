package dev.kaptan.api.engine;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/** A store that holds back watch events after {@link #hold}, which makes all caches stale. */
final class DelayedWatchStore extends ForwardingKeyValueStore {

    private volatile CountDownLatch held = new CountDownLatch(0);
    private volatile Duration delay = Duration.ZERO;

    DelayedWatchStore(KeyValueStore store) {
        super(store);
    }

    void hold() {
        held = new CountDownLatch(1);
    }

    /** Delays each subsequent event by the given duration, one event at a time. */
    void slowDown(Duration each) {
        delay = each;
    }

    void release() {
        held.countDown();
    }

    @Override
    public AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        return super.watch(prefix, startRevision, new DelayedListener(listener));
    }

    private final class DelayedListener implements Listener {
        private final Listener listener;

        DelayedListener(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void events(long revision, List<Event> events) {
            await();
            LockSupport.parkNanos(delay.toNanos());
            listener.events(revision, events);
        }

        @Override
        public void progress(long revision) {
            await();
            listener.progress(revision);
        }

        @Override
        public void failed(StoreException cause) {
            listener.failed(cause);
        }

        private void await() {
            try {
                held.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        release();
        super.close();
    }
}
