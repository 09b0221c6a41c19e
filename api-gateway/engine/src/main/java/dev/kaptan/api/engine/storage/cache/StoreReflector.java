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
 * Keeps a {@link ChangeSink} in sync with a key prefix of the store by listing and then watching.
 * After a lost connection it resumes the watch. It relists only if the revision was compacted or a
 * value cannot be decrypted yet.
 */
final class StoreReflector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StoreReflector.class);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    /** The receiver of all changes. Calls come from one thread at a time. */
    interface ChangeSink {
        /** Returns the revision up to which the sink is current. */
        long revision();

        /**
         * Replaces the contents with the result of a list.
         *
         * @throws StoreException if an entry cannot be read yet; the list is then repeated
         */
        void replace(long revision, List<Entry> entries);

        /** Applies the events of one revision. Throws in the same cases as {@link #replace}. */
        void apply(long revision, List<Event> events);

        void progressed(long revision);

        /**
         * Called before each attempt to watch again, without a lock.
         *
         * @throws StoreException to try later
         */
        default void resuming() {}
    }

    private final KeyValueStore store;
    private final String prefix;
    private final ChangeSink changeSink;
    private volatile boolean closed;
    private volatile boolean listed;
    private volatile int failures;
    private volatile int pages;
    private @Nullable AutoCloseable watch;
    private volatile @Nullable WatchListener listener;

    StoreReflector(KeyValueStore store, String prefix, ChangeSink changeSink) {
        this.store = store;
        this.prefix = prefix;
        this.changeSink = changeSink;
    }

    void start() {
        BlockingIoThreads.builder().name("reflector " + prefix).start(this::connect);
    }

    /** Returns the number of list pages read from the store so far. */
    int pages() {
        return pages;
    }

    /**
     * Lists again in the background.
     *
     * @param discard runs while no list is in progress
     */
    synchronized void relist(String reason, Runnable discard) {
        listed = false;
        var current = listener;
        if (current != null) {
            current.failed(StoreException.unavailable(reason, null));
        }
        discard.run();
    }

    private void connect() {
        try {
            while (!closed && !tryConnect()) {
                Thread.sleep(backoff(failures));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration backoff(int failures) {
        Duration pause = Duration.ofMillis(25L << Math.min(failures, 10));
        return pause.compareTo(MAX_BACKOFF) < 0 ? pause : MAX_BACKOFF;
    }

    private boolean tryConnect() {
        try {
            if (listed) {
                changeSink.resuming();
            }
            listAndWatch();
            return true;
        } catch (StoreException e) {
            failures++;
            LOG.debug("Failed to start the watch of {}: {}", prefix, e.getMessage());
            return false;
        }
    }

    private synchronized void listAndWatch() {
        if (!listed) {
            list();
            listed = true;
        }
        if (!closed) {
            var fresh = new WatchListener();
            watch = store.watch(prefix, changeSink.revision() + 1, fresh);
            listener = fresh;
        }
    }

    @SuppressWarnings("NonAtomicOperationOnVolatileField") // only the listing thread writes it
    private void list() {
        var all = listAll(store, prefix, 0, () -> pages++);
        changeSink.replace(all.revision(), all.entries());
    }

    /**
     * Reads all entries of a prefix, page by page.
     *
     * @param revision 0 for the latest
     */
    static KeyValueStore.RangeResult listAll(
            KeyValueStore store, String prefix, long revision, Runnable afterPage) {
        int limit = AdaptivePageSize.INITIAL_LIMIT;
        var page = store.list(prefix, null, limit, revision);
        afterPage.run();
        long listed = revision == 0 ? page.revision() : revision;
        var entries = new ArrayList<>(page.entries());
        while (page.more()) {
            limit = AdaptivePageSize.after(limit, page.entries());
            page = store.list(prefix, entries.getLast().key(), limit, listed);
            afterPage.run();
            entries.addAll(page.entries());
        }
        return new KeyValueStore.RangeResult(entries, listed, false, 0);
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

    /**
     * Receives the events of one watch. Drops those that arrive after the watch has ended, so that
     * no event is applied twice.
     */
    private final class WatchListener implements KeyValueStore.Listener {
        private volatile boolean ended;

        @Override
        public void events(long revision, List<Event> events) {
            if (ended) {
                return;
            }
            try {
                changeSink.apply(revision, events);
                failures = 0;
            } catch (StoreException unreadable) {
                // Relist instead of resuming: decrypting on the watch thread again could block
                // other watches while the key is fetched.
                listed = false;
                failed(unreadable);
            }
        }

        @Override
        public void progress(long revision) {
            if (!ended) {
                failures = 0;
                changeSink.progressed(revision);
            }
        }

        @Override
        public synchronized void failed(StoreException cause) {
            if (ended || closed) {
                return;
            }
            ended = true;
            failures++;
            LOG.warn("Lost the watch of {}, reconnecting: {}", prefix, cause.getMessage());
            if (cause.reason() == StoreException.Reason.COMPACTED) {
                listed = false;
            }
            BlockingIoThreads.builder().name("reflector " + prefix).start(this::reconnect);
        }

        private void reconnect() {
            try {
                Thread.sleep(backoff(failures));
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
