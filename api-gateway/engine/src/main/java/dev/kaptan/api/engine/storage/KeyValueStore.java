package dev.kaptan.api.engine.storage;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The interface to the replicated store, with etcd v3's guarantees: strictly serializable writes,
 * revisions, and ordered, complete, resumable watches. Calls block and throw {@link
 * StoreException}.
 *
 * <p>Every implementation must pass {@code KeyValueStoreContract}.
 */
public interface KeyValueStore extends AutoCloseable {

    /** Returns the key's current entry with a linearizable read, or null. */
    @Nullable Entry get(String key);

    /**
     * Lists the entries whose key starts with {@code prefix}, in key order.
     *
     * @param startAfter the key after which to start; null to start at the beginning
     * @param limit the maximum number of entries; 0 for all
     * @param revision the revision to read at; 0 for the latest
     */
    RangeResult list(String prefix, @Nullable String startAfter, int limit, long revision);

    /** Returns the store's current revision with a linearizable read. */
    long currentRevision();

    /**
     * Returns why the store's disk cannot take writes, or an empty string if it can. Returns null
     * if the disk is unknown to this process.
     */
    default @Nullable String diskFailure() {
        return null;
    }

    /**
     * Writes {@code value} if the key's mod revision is {@code expectedModRevision}. An expected
     * revision of 0 means that the key must not exist.
     */
    WriteOutcome put(String key, byte[] value, long expectedModRevision);

    /** Like {@link #put}, with a TTL after which the entry is deleted. */
    WriteOutcome putExpiring(String key, byte[] value, long expectedModRevision, long ttlSeconds);

    /** Deletes the key if its mod revision is {@code expectedModRevision}. */
    WriteOutcome delete(String key, long expectedModRevision);

    /**
     * Watches a prefix from {@code startRevision} (inclusive). The listener receives events in
     * order, grouped by revision, on one thread at a time.
     */
    AutoCloseable watch(String prefix, long startRevision, Listener listener);

    /**
     * Requests a progress notification on every watch. Each listener first receives all pending
     * events, and then {@link Listener#progress} with the current revision or a later one.
     */
    void requestProgress();

    /** Removes all earlier revisions now, if this process is the one that compacts the store. */
    default void discardHistory() {}

    @Override
    void close();

    record Entry(String key, byte[] value, long createRevision, long modRevision) {}

    /**
     * One page of a key range.
     *
     * @param revision the store revision at which the page was read
     * @param more whether more entries follow
     * @param remaining the number of remaining entries; 0 if none
     */
    record RangeResult(List<Entry> entries, long revision, boolean more, long remaining) {}

    sealed interface WriteOutcome {
        /** The write or deletion succeeded at {@code revision}. */
        record Done(long revision) implements WriteOutcome {}

        /**
         * The key's mod revision did not match. {@code current} is the key's entry, or null if the
         * key does not exist.
         */
        record Conflict(@Nullable Entry current) implements WriteOutcome {}
    }

    sealed interface Event {
        record Put(Entry entry, @Nullable Entry previous) implements Event {}

        /**
         * A deletion; {@code previous} is the deleted entry and {@code revision} is the revision of
         * the deletion.
         */
        record Delete(String key, long revision, Entry previous) implements Event {}
    }

    interface Listener {
        void events(long revision, List<Event> events);

        void progress(long revision);

        /**
         * Called when the watch has ended because of compaction or a lost connection. No further
         * events follow.
         */
        void failed(StoreException cause);
    }
}
