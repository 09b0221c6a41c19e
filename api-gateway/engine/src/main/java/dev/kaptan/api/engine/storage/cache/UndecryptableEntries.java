package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of a cache's last list that could not be decrypted and still exist. Thread-safe. */
public final class UndecryptableEntries {

    private static final Logger LOG = LoggerFactory.getLogger(UndecryptableEntries.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private record Failure(Entry entry, StoreException cause) {}

    private final ConcurrentSkipListMap<String, Failure> failures = new ConcurrentSkipListMap<>();
    private final EntryDecoder decoder;
    private final Runnable relist;
    private @Nullable Thread retrying;
    private volatile boolean closed;

    /**
     * @param relist is called once the key of an entry is back
     */
    UndecryptableEntries(EntryDecoder decoder, Runnable relist) {
        this.decoder = decoder;
        this.relist = relist;
    }

    /** Decodes a list, and records its undecryptable entries in addition to the earlier ones. */
    List<CachedObject> decodeAll(List<Entry> listed) {
        return listed.stream().map(this::decode).filter(Objects::nonNull).toList();
    }

    private @Nullable CachedObject decode(Entry entry) {
        try {
            return decoder.decode(entry);
        } catch (StoreException e) {
            if (e.reason() != StoreException.Reason.REJECTED) {
                throw e;
            }
            LOG.error("{}", e.getMessage());
            failures.put(entry.key(), new Failure(entry, e));
            return null;
        }
    }

    /** Forgets the entries that a list no longer has, or that it could decrypt. */
    synchronized void retain(List<Entry> listed, CacheSnapshot decoded) {
        if (!failures.isEmpty()) {
            var keys = listed.stream().map(Entry::key).collect(Collectors.toSet());
            failures.keySet().removeIf(key -> !keys.contains(key) || decoded.get(key) != null);
            if (retrying == null) {
                retrying =
                        BlockingIoThreads.builder()
                                .name("undecryptable entries")
                                .start(this::retry);
            }
        }
    }

    /** Informers do not list again by themselves, so they would never see a key return. */
    private void retry() {
        try {
            while (mustRetry()) {
                Thread.sleep(RETRY_INTERVAL);
                if (failures.values().stream().map(Failure::entry).anyMatch(this::isDecryptable)) {
                    relist.run();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean mustRetry() {
        if (closed || failures.isEmpty()) {
            retrying = null;
        }
        return retrying != null;
    }

    private boolean isDecryptable(Entry entry) {
        try {
            var unused = decoder.decode(entry);
            return true;
        } catch (StoreException still) {
            return false;
        }
    }

    void remove(String key) {
        failures.remove(key);
    }

    void close() {
        closed = true;
    }

    /** Returns the storage keys of the entries that a selection might contain. */
    public List<String> keysIn(ObjectSelection selection) {
        return in(selection).map(failure -> failure.entry().key()).toList();
    }

    /** Returns why the first of those entries cannot be decrypted, or null if there is none. */
    public @Nullable StoreException firstFailureIn(ObjectSelection selection) {
        return failures.isEmpty()
                ? null
                : in(selection).map(Failure::cause).findFirst().orElse(null);
    }

    private Stream<Failure> in(ObjectSelection selection) {
        return failures.tailMap(selection.prefix()).values().stream()
                .takeWhile(failure -> selection.mayContain(failure.entry().key()));
    }
}
