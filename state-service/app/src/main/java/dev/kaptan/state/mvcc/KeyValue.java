package dev.kaptan.state.mvcc;

/**
 * A key and its value at one revision. The arrays are shared and must not be modified.
 *
 * @param createRevision revision of the put that last created the key
 * @param modRevision revision of the last put
 * @param version number of puts since creation, starting at 1
 * @param lease the attached lease, or 0 for none
 */
public record KeyValue(
        byte[] key, byte[] value, long createRevision, long modRevision, long version, long lease) {

    private static final byte[] EMPTY_VALUE = new byte[0];

    /** Returns the placeholder for a missing key. As in etcd, every number is 0. */
    static KeyValue absent(byte[] key) {
        return new KeyValue(key, EMPTY_VALUE, 0, 0, 0, 0);
    }

    /** Returns the key-value of a delete event: the key and the revision of the deletion. */
    static KeyValue deleted(byte[] key, long revision) {
        return new KeyValue(key, EMPTY_VALUE, 0, revision, 0, 0);
    }

    public KeyValue withoutValue() {
        return new KeyValue(key, EMPTY_VALUE, createRevision, modRevision, version, lease);
    }

    /** Returns the approximate heap bytes of this record and its arrays. */
    long heapBytes() {
        return 100L + key.length + value.length;
    }
}
