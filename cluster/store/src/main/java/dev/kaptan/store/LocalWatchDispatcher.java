package dev.kaptan.store;

import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.mvcc.KeyEvent;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RequestRejectedException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Delivers the events of the local store to the API server's watches, on one thread. It reads them
 * from the store's history, so a slow listener needs no buffer and never delays a write.
 */
final class LocalWatchDispatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalWatchDispatcher.class);

    private final LocalClient member;
    private final List<PrefixWatch> watches = new CopyOnWriteArrayList<>();
    private final Semaphore signals = new Semaphore(0);
    private final AtomicBoolean progressRequested = new AtomicBoolean();
    private final Thread thread;

    LocalWatchDispatcher(LocalClient member) {
        this.member = member;
        thread = Thread.ofVirtual().name("store-watches").start(this::run);
    }

    AutoCloseable watch(KeyRange keys, long startRevision, Listener listener) {
        var watch =
                new PrefixWatch(
                        keys,
                        startRevision > 0 ? startRevision : member.applied().revision() + 1,
                        listener);
        watches.add(watch);
        signals.release();
        return watch;
    }

    void requestProgress() {
        progressRequested.set(true);
        signals.release();
    }

    private void run() {
        try (var revisions = member.subscribe(signals::release)) {
            while (true) {
                signals.acquire();
                signals.drainPermits();
                revisions.take();
                boolean progress = progressRequested.getAndSet(false);
                var store = member.applied();
                long revision = store.revision();
                watches.forEach(watch -> watch.advance(store, revision, progress));
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        watches.forEach(PrefixWatch::close);
        thread.interrupt();
    }

    private final class PrefixWatch implements AutoCloseable {

        private final KeyRange keys;
        private final Listener listener;
        private long next;
        private long reached;
        private volatile boolean closed;

        PrefixWatch(KeyRange keys, long next, Listener listener) {
            this.keys = keys;
            this.next = next;
            this.listener = listener;
        }

        void advance(MvccStore store, long upTo, boolean progress) {
            try {
                if (upTo < reached) {
                    throw StoreException.unavailable("the store is behind this watch", null);
                }
                reached = upTo;
                for (; next <= upTo && !closed; next++) {
                    deliver(store);
                }
                if (progress && !closed) {
                    listener.progress(upTo);
                }
            } catch (RequestRejectedException compacted) {
                fail(StoreException.compacted(next, compacted));
            } catch (StoreException e) {
                fail(e);
            } catch (RuntimeException | OutOfMemoryError e) {
                fail(StoreException.unavailable("a watch failed to process an event", e));
            }
        }

        private void deliver(MvccStore store) {
            var events = new ArrayList<Event>(0);
            store.events(
                    next,
                    event -> {
                        if (keys.contains(event.entry().key())) {
                            events.add(convert(event));
                        }
                    });
            if (!events.isEmpty()) {
                listener.events(next, events);
            }
        }

        private Event convert(KeyEvent event) {
            var previous =
                    event.previous() == null ? null : LocalKeyValueStore.entry(event.previous());
            if (event instanceof KeyEvent.Put) {
                return new Event.Put(LocalKeyValueStore.entry(event.entry()), previous);
            }
            if (previous == null) {
                throw StoreException.compacted(next - 1, null);
            }
            return new Event.Delete(previous.key(), next, previous);
        }

        private void fail(StoreException cause) {
            close();
            try {
                listener.failed(cause);
            } catch (RuntimeException e) {
                LOG.error("A watch failed to handle its termination", e);
            }
        }

        @Override
        public void close() {
            closed = true;
            watches.remove(this);
        }
    }
}
