package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * The newest state of one resource and its recent events, fed by one watch of the store. Lists and
 * watches never reach the store, consistent ones only ask it how far it is.
 */
public final class WatchCache implements AutoCloseable {

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(3);
    private static final Duration LONGEST_LAG = Duration.ofSeconds(27);
    private static final Duration NUDGE = Duration.ofMillis(100);
    private static final int RETRY_AFTER_SECONDS = 1;

    /** The new state of a key, null where it is gone. */
    private record KeyChange(String key, @Nullable CachedObject current) {}

    /** Makes cached objects of stored entries; null for entries that are no objects. */
    @FunctionalInterface
    public interface EntryDecoder {
        @Nullable CachedObject decode(Entry entry);
    }

    private final KeyValueStore store;
    private final RevisionBarrier barrier;
    private final EntryDecoder decoder;
    private final StoreReflector feed;
    private final LongSupplier nanoClock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private final IndexedWatchers subscriptions;
    private final EventMemoryBudget.ResourceShare memory;
    private PersistentSortedMap<CachedObject> objects = PersistentSortedMap.empty();
    private long revision;

    /**
     * The revision of the newest event. Only this tells repetitions apart: etcd before 3.4.25 and
     * 3.5.8 may report progress ahead of events that are still to come.
     */
    private long newestEvent;

    /** The newest revision that this process wrote, while it is worth waiting for. */
    private long written;

    private boolean closed;
    private WatchEventHistory window = new WatchEventHistory(new CacheSnapshot(0, PersistentSortedMap.empty()));

    private WatchCache(
            KeyValueStore store,
            RevisionBarrier barrier,
            EventMemoryBudget memory,
            String prefix,
            EntryDecoder decoder,
            LongSupplier nanoClock) {
        this.memory = memory.new ResourceShare();
        this.nanoClock = nanoClock;
        this.store = store;
        this.barrier = barrier;
        this.decoder = decoder;
        this.subscriptions = new IndexedWatchers(prefix);
        this.feed = new StoreReflector(store, prefix, new CacheUpdater());
    }

    /** A cache that fills itself from now on. */
    public static WatchCache start(
            KeyValueStore store,
            RevisionBarrier barrier,
            EventMemoryBudget memory,
            String prefix,
            EntryDecoder decoder) {
        return start(store, barrier, memory, prefix, decoder, System::nanoTime);
    }

    static WatchCache start(
            KeyValueStore store,
            RevisionBarrier barrier,
            EventMemoryBudget memory,
            String prefix,
            EntryDecoder decoder,
            LongSupplier nanoClock) {
        var cache = new WatchCache(store, barrier, memory, prefix, decoder, nanoClock);
        cache.feed.start();
        return cache;
    }

    /** The state at hand, whatever its age, once the first list is there. */
    public CacheSnapshot any() {
        return notOlderThan(1);
    }

    /** Tells the cache of a write by this process, for {@link #withOwnWrites}. */
    public void wrote(long newest) {
        lock.lock();
        try {
            written = Math.max(written, newest);
        } finally {
            lock.unlock();
        }
    }

    /**
     * The state at hand with all that this process has written. Rules that requests are judged by
     * are read so: they hold from the answer to their write on, also for the next request. Where
     * the store's events stay out for three seconds, the state without them has to do.
     */
    public CacheSnapshot withOwnWrites() {
        lock.lock();
        try {
            await(1);
            long left = LONGEST_WAIT.toNanos();
            while (revision < written && left > 0 && !closed) {
                left = advanced.awaitNanos(left);
            }
            if (left <= 0) {
                written = revision; // whoever asks next does not wait for it once more
            }
            return new CacheSnapshot(revision, objects);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.timeout("interrupted", RETRY_AFTER_SECONDS);
        } finally {
            lock.unlock();
        }
    }

    /** A state from after the call. */
    public CacheSnapshot consistent() {
        return notOlderThan(barrier.read());
    }

    /**
     * The state at hand when it has reached a revision.
     *
     * @throws ApiException Timeout, "Too large resource version", where it does not in time;
     *     ServiceUnavailable where the cache is closed
     */
    public CacheSnapshot notOlderThan(long wanted) {
        lock.lock();
        try {
            await(wanted);
            return new CacheSnapshot(revision, objects);
        } finally {
            lock.unlock();
        }
    }

    /**
     * The state at a revision; null where that is older than what is kept.
     *
     * @throws ApiException as {@link #notOlderThan}
     */
    public @Nullable CacheSnapshot exactly(long wanted) {
        lock.lock();
        try {
            await(wanted);
            return window.at(wanted);
        } finally {
            lock.unlock();
        }
    }

    /** Whether the first list is there. */
    public boolean ready() {
        lock.lock();
        try {
            return revision > 0;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The wait ends after three seconds where the store has not reached the revision either, else
     * after half a minute: then the revision is real and only this cache is late, for example on a
     * machine with too much to do. Every page of the first list begins the wait anew, for a full
     * store takes longer than that to list.
     */
    private void await(long wanted) {
        requireOpen();
        int pages = feed.pages();
        long deadline = nanoClock.getAsLong() + LONGEST_WAIT.toNanos();
        boolean late = false;
        while (revision < wanted) {
            long now = nanoClock.getAsLong();
            if (pages != feed.pages()) {
                pages = feed.pages();
                deadline = now + LONGEST_WAIT.toNanos();
            }
            if (now - deadline > 0 && revision > 0 && !late && storeHasReached(wanted)) {
                late = true;
                deadline = now + LONGEST_LAG.toNanos();
            } else if (now - deadline > 0) {
                throw ApiException.tooLargeResourceVersion(wanted, revision, RETRY_AFTER_SECONDS);
            }
            if (!sleepUntilAdvanced() && revision > 0) {
                nudge();
            }
            requireOpen();
        }
    }

    /** A closed cache hears of nothing: the resource has another one, or is no longer served. */
    private void requireOpen() {
        if (closed) {
            throw ApiException.serviceUnavailable(
                    "the resource is no longer served as it was, try again");
        }
    }

    private boolean sleepUntilAdvanced() {
        try {
            return advanced.await(NUDGE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.timeout("interrupted", RETRY_AFTER_SECONDS);
        }
    }

    /** Asks without the lock. */
    private boolean storeHasReached(long wanted) {
        lock.unlock();
        try {
            return barrier.read() >= wanted;
        } finally {
            lock.lock();
        }
    }

    /** A report may have been lost with a connection: ask again, without the lock. */
    private void nudge() {
        lock.unlock();
        try {
            store.requestProgress();
        } finally {
            lock.lock();
        }
    }

    /**
     * Watches from a revision on.
     *
     * @param after 0 for now
     * @throws ApiException Expired where the revision is older than what is kept
     */
    public CacheWatcher watch(ObjectSelection selection, long after) {
        any();
        lock.lock();
        try {
            long start = after == 0 ? newestEvent : after;
            if (start < window.oldest()) {
                throw ApiException.tooOldResourceVersion(start, window.oldest());
            }
            var subscription = new CacheWatcher(this, selection, null, start);
            subscription.backlog(window.since(start));
            subscriptions.add(subscription);
            return subscription;
        } finally {
            lock.unlock();
        }
    }

    /** Watches from a state on that has reached a revision, and hands that state out first. */
    public CacheWatcher watchWithState(ObjectSelection selection, long notOlderThan) {
        lock.lock();
        try {
            await(Math.max(1, notOlderThan));
            var state = new CacheSnapshot(revision, objects);
            var subscription = new CacheWatcher(this, selection, state, newestEvent);
            subscriptions.add(subscription);
            return subscription;
        } finally {
            lock.unlock();
        }
    }

    /** The store's revision now, for consistent reads. */
    public long storeRevision() {
        return barrier.read();
    }

    void unsubscribe(CacheWatcher subscription) {
        lock.lock();
        try {
            subscriptions.remove(subscription);
        } finally {
            lock.unlock();
        }
        subscription.end();
    }

    /** Runs a short function while no event can come. */
    long withRevision(ToLongFunction<LongSupplier> function) {
        lock.lock();
        try {
            return function.applyAsLong(() -> revision);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        feed.close();
        lock.lock();
        try {
            closed = true;
            advanced.signalAll();
            subscriptions.endAll();
            window.forgetAll();
        } finally {
            lock.unlock();
        }
    }

    /** The side that the feed sees. */
    private final class CacheUpdater implements StoreReflector.ChangeSink {

        @Override
        public long revision() {
            return withRevision(LongSupplier::getAsLong);
        }

        /** What happened meanwhile is unknown: watches end, their clients list again. */
        @Override
        public void replace(long listed, List<Entry> entries) {
            PersistentSortedMap<CachedObject> fresh = PersistentSortedMap.empty();
            for (Entry entry : entries) {
                CachedObject object = decoder.decode(entry);
                fresh = object == null ? fresh : fresh.with(object.key(), object);
            }
            lock.lock();
            try {
                subscriptions.endAll();
                objects = fresh;
                window.forgetAll();
                window = new WatchEventHistory(new CacheSnapshot(listed, fresh));
                newestEvent = listed;
                advance(listed);
            } finally {
                lock.unlock();
            }
        }

        /** Events are decoded before the lock is taken; those of one revision appear together. */
        @Override
        public void apply(long happened, List<Event> events) {
            List<KeyChange> changes = events.stream().map(this::decoded).toList();
            lock.lock();
            try {
                if (happened > newestEvent) {
                    changes.forEach(change -> make(change, happened));
                    newestEvent = happened;
                    advance(Math.max(revision, happened));
                }
            } finally {
                lock.unlock();
            }
        }

        private KeyChange decoded(Event event) {
            return switch (event) {
                case Event.Put(Entry entry, var previous) ->
                        new KeyChange(entry.key(), decoder.decode(entry));
                case Event.Delete(String key, long revision, var previous) -> new KeyChange(key, null);
            };
        }

        private void make(KeyChange change, long happened) {
            CachedObject previous = objects.get(change.key());
            CachedObject current = change.current();
            if (current == null && previous == null) {
                return;
            }
            objects =
                    current == null
                            ? objects.without(change.key())
                            : objects.with(change.key(), current);
            var event = new CacheEvent(happened, previous, current, memory);
            subscriptions.offer(event);
            window.add(event, objects, System.nanoTime());
            makeRoom();
        }

        /** Where memory is short the past goes, and with it watchers that are still there. */
        private void makeRoom() {
            while (memory.tooLarge() && window.forgetOldest()) {
                if (memory.bytes() > window.bytes()) {
                    subscriptions.cutOffBehind(window.oldest());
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
            } finally {
                lock.unlock();
            }
        }

        private void advance(long reached) {
            revision = reached;
            advanced.signalAll();
        }
    }
}
