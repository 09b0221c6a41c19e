package dev.kaptan.state.mvcc;

/**
 * One put or deletion of a key, in the form in which it is persisted.
 *
 * @param entry the key-value after a put; for a deletion, only the key and mod revision are
 *     meaningful
 */
public record KeyChange(KeyValue entry, boolean deletion) {

    public static KeyChange put(KeyValue entry) {
        return new KeyChange(entry, false);
    }

    public static KeyChange deletion(byte[] key, long revision) {
        return new KeyChange(KeyValue.deleted(key, revision), true);
    }
}
