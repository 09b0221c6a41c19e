package dev.kaptan.proof.model;

/** A key with its value and metadata (kv.proto, {@code KeyValue}). Lease 0 means no lease. */
public record Item(
        String key, String value, long createRevision, long modRevision, long version, long lease) {

    /** An absent key, whose fields compare as zeros. */
    static Item absent(String key) {
        return new Item(key, "", 0, 0, 0, 0);
    }

    boolean isAbsent() {
        return version == 0;
    }

    /** The same without its value, as {@code keys_only} asks for. */
    Item withoutValue() {
        return new Item(key, "", createRevision, modRevision, version, lease);
    }
}
