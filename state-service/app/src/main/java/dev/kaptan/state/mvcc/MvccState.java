package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;
import dev.kaptan.state.auth.AuthState;

import java.nio.ByteBuffer;

/**
 * The immutable content of the store at one point in time.
 *
 * @param head the latest revision
 * @param leases all leases by ID
 * @param attachments the keys that are attached to leases, sorted by lease ID and then by key
 * @param auth users and roles
 * @param alarms the active alarms
 */
record MvccState(
        Revision head,
        OrderStatisticTree<byte[], Lease> leases,
        OrderStatisticTree<byte[], byte[]> attachments,
        AuthState auth,
        Alarms alarms) {

    /** Creates a state without users or alarms. */
    MvccState(
            Revision head,
            OrderStatisticTree<byte[], Lease> leases,
            OrderStatisticTree<byte[], byte[]> attachments) {
        this(head, leases, attachments, AuthState.DISABLED, Alarms.NONE);
    }

    MvccState with(AuthState changed) {
        return new MvccState(head, leases, attachments, changed, alarms);
    }

    MvccState with(Alarms changed) {
        return new MvccState(head, leases, attachments, auth, changed);
    }

    /** A lease's ID and granted TTL. Its expiry is tracked outside the store. */
    record Lease(long id, long ttlSeconds) {}

    static byte[] leaseKey(long id) {
        return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
    }

    static byte[] attachmentKey(long lease, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length).putLong(lease).put(key).array();
    }

    /** Returns the range of {@link #attachments} that belongs to a lease. */
    static KeyRange attachmentsOf(long lease) {
        return new KeyRange(leaseKey(lease), lease == -1 ? null : leaseKey(lease + 1));
    }
}
