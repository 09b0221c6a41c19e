package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a target up to date with a prefix of the store: lists once, then watches; after a lost
 * connection it watches on from where it was, and only lists again where that is compacted or has
 * changes that cannot be read yet.
 */
final class StoreReflector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StoreReflector.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /** The receiver of all changes. Calls come from one thread at a time. */
    interface ChangeSink {
        /** The revision up to which everything is known. */
        long revision();

        /**
         * @throws StoreException where entries cannot be read yet; they come again
         */
        void replace(long revision, List<Entry> entries);

        /** As {@link #replace}. */
        void apply(long revision, List<Event> events);

        void progressed(long revision);
    }

    private final KeyValueStore store;
    private final String prefix;
    private final ChangeSink target;
    private volatile boolean closed;
    private volatile boolean listed;
    private volatile int failures;
    private volatile int pages;
    private @Nullable AutoCloseable watch;

    StoreReflector(KeyValueStore store, String prefix, ChangeSink target) {
        this.store = store;
        this.prefix = prefix;
        this.target = target;
    }

    void start() {
        BlockingIoThreads.builder().name("feed " + prefix).start(this::connect);
    }

    /** How many pages of lists the store has returned so far. */
    int pages() {
        return pages;
    }

    private void connect() {
        try {
            while (!closed && !connected()) {
                Thread.sleep(pause(failures));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration pause(int failures) {
        Duration pause = Duration.ofMillis(25L << Math.min(failures, 10));
        return pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
    }

    private synchronized boolean connected() {
        try {
            if (!listed) {
                list();
                listed = true;
            }
            watch = store.watch(prefix, target.revision() + 1, new WatchListener());
            return true;
        } catch (StoreException e) {
            failures++;
            LOG.debug("no watch of {} yet: {}", prefix, e.getMessage());
            return false;
        }
    }

    private void list() {
        var entries = new ArrayList<Entry>();
        int limit = AdaptivePageSize.FIRST;
        var page = page(null, limit, 0);
        long revision = page.revision();
        entries.addAll(page.entries());
        while (page.more()) {
            limit = AdaptivePageSize.after(limit, page.entries());
            page = page(entries.getLast().key(), limit, revision);
            entries.addAll(page.entries());
        }
        target.replace(revision, entries);
    }

    @SuppressWarnings("NonAtomicOperationOnVolatileField") // only the listing thread writes it
    private KeyValueStore.RangeResult page(@Nullable String startAfter, int limit, long revision) {
        var page = store.list(prefix, startAfter, limit, revision);
        pages++;
        return page;
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }

    private void disconnect() {
        if (watch != null) {
            try {
                watch.close();
            } catch (Exception e) {
                LOG.debug("closing the watch of {}: {}", prefix, e.getMessage());
            }
            watch = null;
        }
    }

    /** One watch; what comes after its end is dropped, so that nothing is applied twice. */
    private final class WatchListener implements KeyValueStore.Listener {
        private volatile boolean ended;

        @Override
        public void events(long revision, List<Event> events) {
            if (ended) {
                return;
            }
            try {
                target.apply(revision, events);
                failures = 0;
            } catch (StoreException unreadable) {
                listed = false; // a key may take long: no other watch shall wait for it again
                failed(unreadable);
            }
        }

        @Override
        public void progress(long revision) {
            if (!ended) {
                failures = 0;
                target.progressed(revision);
            }
        }

        @Override
        public void failed(StoreException cause) {
            if (ended || closed) {
                return;
            }
            ended = true;
            failures++;
            LOG.warn("lost the watch of {}, connecting again: {}", prefix, cause.getMessage());
            if (cause.reason() == StoreException.Reason.COMPACTED) {
                listed = false;
            }
            BlockingIoThreads.builder().name("feed " + prefix).start(this::again);
        }

        private void again() {
            try {
                Thread.sleep(pause(failures));
                synchronized (StoreReflector.this) {
                    disconnect();
                }
                connect();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
