package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.collection.OrderStatisticTree;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The latest state of one resource and its recent events, fed by a single store watch. Lists and
 * watches are served from memory. A consistent read fetches only the current revision from the
 * store.
 */
public final class WatchCache implements AutoCloseable {

    private static final Duration FRESHNESS_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration MAX_CACHE_LAG = Duration.ofSeconds(27);
    private static final Duration PROGRESS_REQUEST_INTERVAL = Duration.ofMillis(100);
    private static final int RETRY_AFTER_SECONDS = 1;

    private final KeyValueStore store;
    private final StoreRevisionReader barrier;
    private final EntryDecoder decoder;
    private final StoreReflector feed;
    private final UndecryptableEntries undecryptable;
    private final LongSupplier nanoClock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private final IndexedWatchers indexedWatchers;
    private final EventMemoryBudget.ResourceShare memory;
    private final PagedSnapshots paged;
    private OrderStatisticTree<String, CachedObject> objects =
            OrderStatisticTree.empty(String::compareTo);
    private long revision;

    /**
     * The revision of the newest event. Used to detect duplicates, because etcd before 3.4.25 and
     * 3.5.8 may report progress ahead of pending events.
     */
    private long newestEvent;

    /** The revision of this process's latest write, for which {@link #withOwnWrites} waits. */
    private long written;

    /** The revision of the first list. */
    private volatile long firstRevision;

    /** A revision that the store had, and that a request has waited for in vain. */
    private volatile long overdue;

    private boolean closed;
    private WatchEventHistory window = new WatchEventHistory(0);

    private WatchCache(
            KeyValueStore store,
            StoreRevisionReader barrier,
            EventMemoryBudget memory,
            String prefix,
            EntryDecoder decoder,
            LongSupplier nanoClock) {
        this.memory = memory.new ResourceShare();
        this.nanoClock = nanoClock;
        this.paged = new PagedSnapshots(memory.totalBytes() / 2, nanoClock);
        this.store = store;
        this.barrier = barrier;
        this.decoder = decoder;
        this.indexedWatchers = new IndexedWatchers(prefix);
        this.feed = new StoreReflector(store, prefix, new CacheUpdater());
        this.undecryptable =
                new UndecryptableEntries(
                        decoder, () -> feed.relist("an encryption key was added", () -> {}));
    }

    /** Creates a cache and starts filling it. */
    public static WatchCache start(
            KeyValueStore store,
            StoreRevisionReader barrier,
            EventMemoryBudget memory,
            String prefix,
            EntryDecoder decoder) {
        return start(store, barrier, memory, prefix, decoder, System::nanoTime);
    }

    static WatchCache start(
            KeyValueStore store,
            StoreRevisionReader barrier,
            EventMemoryBudget memory,
            String prefix,
            EntryDecoder decoder,
            LongSupplier nanoClock) {
        var cache = new WatchCache(store, barrier, memory, prefix, decoder, nanoClock);
        barrier.add(cache);
        cache.feed.start();
        return cache;
    }

    /** Returns the current state, however stale, once the initial list has completed. */
    public CacheSnapshot any() {
        return notOlderThan(1);
    }

    /** Records a write by this process, for {@link #withOwnWrites}. */
    public void recordWrite(long newest) {
        locked(() -> written = Math.max(written, newest));
    }

    /**
     * Returns the current state, including all writes by this process. Authorization and admission
     * use it, so that a changed rule applies as soon as its write is acknowledged. If the writes do
     * not reach the cache within three seconds, returns the state without them.
     */
    public CacheSnapshot withOwnWrites() {
        lock.lock();
        try {
            await(1);
            long left = FRESHNESS_TIMEOUT.toNanos();
            long target = written; // later writes must not prolong the wait
            while (revision < target && left > 0 && !closed) {
                left = advanced.awaitNanos(left);
            }
            if (left <= 0) {
                written = newestEvent; // later callers do not wait for this write again
            }
            return new CacheSnapshot(revision, objects);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.timeout("interrupted", RETRY_AFTER_SECONDS);
        } finally {
            lock.unlock();
        }
    }

    /** Returns a state that is at least as new as the store was when this call started. */
    public CacheSnapshot consistent() {
        return notOlderThan(storeRevision());
    }

    /**
     * Returns an object as a linearizable read of the store would, without waiting for the cache.
     * Returns null if the caller must read the store, because the cache is behind or lacks the key.
     */
    public @Nullable CachedObject getIfCurrent(String key) {
        if (getIfReached(key, barrier.newestSeen()) == null) {
            return null; // saves reading a revision that the cache cannot have reached
        }
        return getIfReached(key, barrier.read());
    }

    private @Nullable CachedObject getIfReached(String key, long targetRevision) {
        var state =
                locked(() ->
                        closed || newestEvent < written
                                ? null
                                : new CacheSnapshot(revision, objects));
        if (state == null) {
            return null;
        }
        if (state.revision() >= targetRevision) {
            return state.get(key);
        }
        barrier.requestProgressInBackground();
        return null;
    }

    /**
     * Waits until the cache has reached a revision, and returns the current state.
     *
     * @throws ApiException Timeout ("Too large resource version") if the wait times out;
     *     ServiceUnavailable if the cache is closed
     */
    public CacheSnapshot notOlderThan(long targetRevision) {
        return locked(() -> {
            await(targetRevision);
            return new CacheSnapshot(revision, objects);
        });
    }

    /**
     * Returns the state at a revision, or null if the revision is no longer retained.
     *
     * @throws ApiException as {@link #notOlderThan}
     */
    public @Nullable CacheSnapshot exactly(long targetRevision) {
        CacheSnapshot state = paged.at(targetRevision);
        if (state != null) {
            return state;
        }
        List<CacheEvent> later;
        lock.lock();
        try {
            await(targetRevision);
            if (targetRevision < window.oldest()) {
                return null;
            }
            state = new CacheSnapshot(revision, objects);
            later = window.since(targetRevision);
        } finally {
            lock.unlock();
        }
        return state.before(targetRevision, later);
    }

    /** Keeps a state available to {@link #exactly} for the next page of a list. */
    public void retainForNextPage(CacheSnapshot state) {
        paged.retain(state);
    }

    /** Returns the entries that its states lack. */
    public UndecryptableEntries undecryptable() {
        return undecryptable;
    }

    /** Returns whether a revision is older than the initial list. */
    public boolean startedAfter(long oldRevision) {
        return oldRevision < firstRevision;
    }

    /** Returns whether the initial list has completed. */
    public boolean ready() {
        return locked(() -> revision > 0);
    }

    /** Returns whether it is ready, and has not fallen so far behind that requests time out. */
    public boolean isSynced() {
        boolean behind = locked(() -> revision < overdue);
        if (behind) {
            store.requestProgress();
        }
        return !behind && ready();
    }

    /** Forgets a history that the store has lost. Requests wait for the next list. */
    void reset() {
        feed.relist(
                "the store has lost revisions",
                () ->
                        locked(() -> {
                            indexedWatchers.forEach(CacheWatcher::expire);
                            written = firstRevision = overdue = 0;
                            return revision = 0;
                        }));
    }

    /**
     * Waits until the cache reaches the revision. The timeout is three seconds, plus 30 seconds if
     * the store has already reached it. Each page of the initial list resets the timeout.
     */
    private void await(long targetRevision) {
        requireOpen();
        int pages = feed.pages();
        long deadline = nanoClock.getAsLong() + FRESHNESS_TIMEOUT.toNanos();
        boolean late = false;
        while (revision < targetRevision) {
            long now = nanoClock.getAsLong();
            if (pages != feed.pages()) {
                pages = feed.pages();
                deadline = now + FRESHNESS_TIMEOUT.toNanos();
            }
            if (now - deadline > 0
                    && revision > 0
                    && !late
                    && unlocked(barrier::read) >= targetRevision) {
                late = true;
                deadline = now + MAX_CACHE_LAG.toNanos();
            } else if (now - deadline > 0) {
                overdue = late ? targetRevision : overdue;
                throw ApiException.tooLargeResourceVersion(
                        targetRevision, revision, RETRY_AFTER_SECONDS);
            }
            if (!sleepUntilAdvanced() && revision > 0) {
                // Asks again, in case a failed connection lost a notification.
                unlocked(() -> {
                    store.requestProgress();
                    return 0;
                });
            }
            requireOpen();
        }
    }

    /** Fails if this cache was closed, which happens when its resource changes or is removed. */
    private void requireOpen() {
        if (closed) {
            throw ApiException.serviceUnavailable(
                    "the resource has changed or is no longer served, try again");
        }
    }

    private boolean sleepUntilAdvanced() {
        try {
            return advanced.await(PROGRESS_REQUEST_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.timeout("interrupted", RETRY_AFTER_SECONDS);
        }
    }

    private <T extends @Nullable Object> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    /** Calls the store, releasing the lock meanwhile. */
    private long unlocked(LongSupplier call) {
        lock.unlock();
        try {
            return call.getAsLong();
        } finally {
            lock.lock();
        }
    }

    /**
     * Starts a watch after a revision.
     *
     * @param after 0 to start now
     * @throws ApiException Expired if the revision is no longer retained
     */
    public CacheWatcher watch(ObjectSelection selection, long after) {
        return locked(() -> {
            await(1);
            long start = after == 0 ? newestEvent : after;
            if (start < window.oldest() || (start > revision && start <= barrier.discardedUpTo())) {
                throw ApiException.tooOldResourceVersion(start, window.oldest());
            }
            var cacheWatcher = new CacheWatcher(this, selection, null, start);
            cacheWatcher.backlog(window.since(start));
            indexedWatchers.add(cacheWatcher);
            return cacheWatcher;
        });
    }

    /** Starts a watch that first sends a state at least as new as the given revision. */
    public CacheWatcher watchWithState(ObjectSelection selection, long notOlderThan) {
        return locked(() -> {
            await(Math.max(1, notOlderThan));
            var state = new CacheSnapshot(revision, objects);
            var cacheWatcher = new CacheWatcher(this, selection, state, newestEvent);
            indexedWatchers.add(cacheWatcher);
            return cacheWatcher;
        });
    }

    /** Returns the store's current revision, and has the cache catch up with it. */
    public long storeRevision() {
        long current = barrier.read();
        if (withRevision(LongSupplier::getAsLong) < current) {
            barrier.requestProgress();
        }
        return current;
    }

    void unsubscribe(CacheWatcher cacheWatcher) {
        locked(() -> indexedWatchers.remove(cacheWatcher));
        cacheWatcher.end();
    }

    /**
     * Calls a short function with the cache's revision, while holding the lock that blocks new
     * events.
     */
    long withRevision(ToLongFunction<LongSupplier> function) {
        return locked(() -> function.applyAsLong(() -> revision));
    }

    @Override
    public void close() {
        barrier.remove(this);
        feed.close();
        undecryptable.close();
        lock.lock();
        try {
            closed = true;
            advanced.signalAll();
            indexedWatchers.endAll();
            window.clear();
        } finally {
            lock.unlock();
        }
    }

    /** Applies the changes from the store to this cache. */
    private final class CacheUpdater implements StoreReflector.ChangeSink {

        @Override
        public long revision() {
            return withRevision(LongSupplier::getAsLong);
        }

        /**
         * Replaces the contents after a relist, and expires all watches because they may have
         * missed events.
         */
        @Override
        public void replace(long listed, List<Entry> entries) {
            var fresh = CacheSnapshot.of(listed, undecryptable.decodeAll(entries));
            lock.lock();
            try {
                indexedWatchers.forEach(CacheWatcher::expire);
                indexedWatchers.endAll();
                objects = fresh.objects();
                undecryptable.retain(entries, fresh);
                window.clear();
                window = new WatchEventHistory(listed);
                paged.clear();
                newestEvent = listed;
                firstRevision = firstRevision == 0 ? listed : firstRevision;
                advance(listed);
            } finally {
                lock.unlock();
            }
        }

        /** Applies the events of one revision atomically, decoding them outside the lock. */
        @Override
        public void apply(long eventRevision, List<Event> events) {
            List<KeyChange> changes = events.stream().map(e -> KeyChange.of(e, decoder)).toList();
            lock.lock();
            try {
                if (eventRevision > newestEvent) {
                    changes.forEach(change -> applyChange(change, eventRevision));
                    newestEvent = eventRevision;
                    advance(Math.max(revision, eventRevision));
                }
            } finally {
                lock.unlock();
            }
        }

        private void applyChange(KeyChange change, long eventRevision) {
            undecryptable.remove(change.key());
            CachedObject previous = objects.get(change.key());
            CachedObject current = change.current();
            if (current == null && previous == null) {
                return;
            }
            objects =
                    current == null
                            ? objects.remove(change.key())
                            : objects.put(change.key(), current);
            var event = new CacheEvent(eventRevision, previous, current, memory);
            indexedWatchers.offer(event);
            window.add(event, System.nanoTime());
            paged.onSuperseded(event.bytes() - (current == null ? 0 : current.stored().length));
            evictUntilWithinBudget();
        }

        /** Drops the oldest events, and terminates the watchers that still need them. */
        private void evictUntilWithinBudget() {
            while (memory.isOverBudget() && window.evictOldest()) {
                if (memory.bytes() > window.bytes()) {
                    indexedWatchers.terminateIfBehind(window.oldest());
                }
            }
        }

        @Override
        public void progressed(long reached) {
            lock.lock();
            try {
                if (reached > revision) {
                    advance(reached);
                }
                window.evictStale(System.nanoTime());
                paged.onSuperseded(0);
            } finally {
                lock.unlock();
            }
        }

        /** The store may be another than before. */
        @Override
        public void resuming() {
            barrier.read();
        }

        private void advance(long reached) {
            revision = reached;
            barrier.observe(reached);
            advanced.signalAll();
        }
    }
}
