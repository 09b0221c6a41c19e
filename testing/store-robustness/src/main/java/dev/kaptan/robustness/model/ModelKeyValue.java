package dev.kaptan.robustness.model;

/** A key with its value and metadata (kv.proto, {@code KeyValue}). Lease 0 means no lease. */
public record ModelKeyValue(
        String key, String value, long createRevision, long modRevision, long version, long lease) {

    /** Returns the placeholder for a missing key, with an empty value and all numbers 0. */
    static ModelKeyValue absent(String key) {
        return new ModelKeyValue(key, "", 0, 0, 0, 0);
    }

    boolean isAbsent() {
        return version == 0;
    }

    /** Returns a copy without the value, as for {@code keys_only}. */
    ModelKeyValue withoutValue() {
        return new ModelKeyValue(key, "", createRevision, modRevision, version, lease);
    }
}
