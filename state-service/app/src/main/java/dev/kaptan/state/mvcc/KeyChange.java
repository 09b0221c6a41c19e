package dev.kaptan.state.mvcc;

/**
 * What a transaction did to a key, as it is kept outside of the heap.
 *
 * @param entry the key after a put; of a deletion only its key and mod revision are meaningful
 */
public record KeyChange(KeyValue entry, boolean deletion) {

    public static KeyChange put(KeyValue entry) {
        return new KeyChange(entry, false);
    }

    public static KeyChange deletion(byte[] key, long revision) {
        return new KeyChange(KeyValue.deleted(key, revision), true);
    }
}
