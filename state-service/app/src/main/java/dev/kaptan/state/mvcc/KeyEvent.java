package dev.kaptan.state.mvcc;

import org.jspecify.annotations.Nullable;

/** A change to one key, as delivered to watchers. */
public sealed interface KeyEvent {

    /** Returns the changed key-value. For a deletion, only the key and mod revision are set. */
    KeyValue entry();

    /**
     * Returns the previous key-value, or null if the key did not exist or that version was
     * compacted.
     */
    @Nullable KeyValue previous();

    /** Returns the approximate change in heap bytes used by live keys. */
    default long sizeDelta() {
        var before = previous();
        return (this instanceof Put ? entry().heapBytes() : 0)
                - (before == null ? 0 : before.heapBytes());
    }

    /** Returns this event without its previous key-value, for use after compaction. */
    default KeyEvent withoutPrevious() {
        return this instanceof Put ? new Put(entry(), null) : new Delete(entry(), null);
    }

    record Put(KeyValue entry, @Nullable KeyValue previous) implements KeyEvent {}

    record Delete(KeyValue entry, @Nullable KeyValue previous) implements KeyEvent {}
}
