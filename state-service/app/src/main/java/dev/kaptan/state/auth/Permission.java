package dev.kaptan.state.auth;

import java.util.Arrays;

/**
 * Grants access to the keys selected by etcd's {@code key} and {@code range_end}.
 *
 * @param rangeEnd empty for a single key, or one zero byte for all keys from the key onwards
 */
public record Permission(AccessType access, byte[] key, byte[] rangeEnd) {

    /** The access that a permission grants. */
    public enum AccessType {
        READ,
        WRITE,
        READ_WRITE;

        boolean includes(AccessType desired) {
            return this == desired || this == READ_WRITE;
        }
    }

    /** Returns whether the key is non-empty and precedes the range end, if there is one. */
    public boolean isValidRange() {
        boolean alone = rangeEnd.length == 0;
        boolean endless = rangeEnd.length == 1 && rangeEnd[0] == 0;
        return key.length > 0 && (alone || endless || Arrays.compareUnsigned(key, rangeEnd) < 0);
    }

    boolean hasRange(byte[] otherKey, byte[] otherEnd) {
        return Arrays.equals(key, otherKey) && Arrays.equals(rangeEnd, otherEnd);
    }
}
