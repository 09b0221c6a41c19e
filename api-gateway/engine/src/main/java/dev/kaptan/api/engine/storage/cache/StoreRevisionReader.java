package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.service.concurrent.CoalescedCall;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads the store's current revision; concurrent callers share one request. Also requests the
 * progress notifications that bring the watch caches to that revision, and resets the caches if the
 * store has returned to an earlier one, as it does from an older copy of its data.
 */
public final class StoreRevisionReader {
    /** Limits the progress requests that no caller waits for, because each reaches every cache. */
    private static final long BACKGROUND_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(StoreRevisionReader.class);

    private final KeyValueStore store;
    private final Set<WatchCache> caches = ConcurrentHashMap.newKeySet();
    private volatile long discardedUpTo;
    private final CoalescedCall<Long> current;
    private final AtomicLong newestSeen = new AtomicLong();
    private final AtomicLong progressRequestedFor = new AtomicLong();
    private final AtomicLong nextBackgroundRequest = new AtomicLong(System.nanoTime());

    public StoreRevisionReader(KeyValueStore store) {
        this.store = store;
        this.current =
                CoalescedCall.ofBlocking(() -> {
                    long before = newestSeen();
                    long revision = store.currentRevision();
                    observe(before, revision);
                    return revision;
                });
    }

    /**
     * Returns the store's revision at some time after this call started.
     *
     * @throws StoreException if the store does not respond
     */
    public long read() {
        try {
            return current.get();
        } catch (StoreException e) {
            // Wrap the exception, which concurrent callers share, to give each its own stack trace.
            throw StoreException.unavailable(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Records the revision of a write or a linearizable read.
     *
     * @param before {@link #newestSeen} before the request was sent
     */
    public void observe(long before, long revision) {
        if (revision >= before) {
            observe(revision);
            return;
        }
        long lost = newestSeen.getAndUpdate(seen -> seen >= before ? revision : seen);
        if (lost >= before) { // otherwise a concurrent request has noticed it
            LOG.error(
                    "The store has gone back from revision {} to {}, and has lost the writes"
                            + " between them. All clients must list again",
                    lost,
                    revision);
            discardedUpTo = Math.max(discardedUpTo, lost);
            progressRequestedFor.set(0);
            caches.forEach(WatchCache::reset);
        }
    }

    /** Returns the newest revision that the store has lost, or 0. */
    long discardedUpTo() {
        return discardedUpTo;
    }

    void add(WatchCache cache) {
        caches.add(cache);
    }

    void remove(WatchCache cache) {
        caches.remove(cache);
    }

    /** Records a revision that the store has reached. */
    void observe(long revision) {
        if (revision > newestSeen.get()) {
            newestSeen.accumulateAndGet(revision, Math::max);
        }
    }

    /** Returns the newest revision that this process has seen; the store may be further. */
    public long newestSeen() {
        return newestSeen.get();
    }

    /** Requests progress up to the newest revision seen, unless that was requested before. */
    void requestProgress() {
        long revision = newestSeen.get();
        if (progressRequestedFor.getAndAccumulate(revision, Math::max) < revision) {
            store.requestProgress();
        }
    }

    /** Requests progress for the benefit of later reads, at a limited rate. */
    void requestProgressInBackground() {
        long now = System.nanoTime();
        long next = nextBackgroundRequest.get();
        if (now - next >= 0
                && nextBackgroundRequest.compareAndSet(next, now + BACKGROUND_INTERVAL_NANOS)) {
            requestProgress();
        }
    }
}
