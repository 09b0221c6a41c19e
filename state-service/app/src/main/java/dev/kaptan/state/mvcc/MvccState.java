package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthState;

import java.nio.ByteBuffer;

/**
 * The store's content at one moment; immutable.
 *
 * @param head the newest revision
 * @param leases every lease by its id
 * @param attachments keys by lease: the lease's id followed by the key
 * @param auth users and roles
 * @param alarms the active alarms
 */
record MvccState(
        Revision head,
        OrderStatisticTree<Lease> leases,
        OrderStatisticTree<byte[]> attachments,
        AuthState auth,
        Alarms alarms) {

    /** Without users and alarms. */
    MvccState(Revision head, OrderStatisticTree<Lease> leases, OrderStatisticTree<byte[]> attachments) {
        this(head, leases, attachments, AuthState.OFF, Alarms.NONE);
    }

    MvccState with(AuthState changed) {
        return new MvccState(head, leases, attachments, changed, alarms);
    }

    MvccState with(Alarms changed) {
        return new MvccState(head, leases, attachments, auth, changed);
    }

    /** A lease as it was granted; when it expires is not the store's business. */
    record Lease(long id, long ttlSeconds) {}

    static byte[] leaseKey(long id) {
        return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
    }

    static byte[] attachmentKey(long lease, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length).putLong(lease).put(key).array();
    }

    /** The part of {@link #attachments} that belongs to a lease. */
    static KeyRange attachmentsOf(long lease) {
        return new KeyRange(leaseKey(lease), lease == -1 ? null : leaseKey(lease + 1));
    }
}
