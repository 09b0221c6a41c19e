package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;
import dev.kaptan.state.auth.AuthException;
import dev.kaptan.state.auth.AuthState;
import dev.kaptan.state.auth.Caller;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** A point-in-time view of the store. All reads from one view are consistent with each other. */
public final class ReadView {

    private final MvccState state;
    private final RevisionSource revisionSource;

    ReadView(MvccState state, RevisionSource revisionSource) {
        this.state = state;
        this.revisionSource = revisionSource;
    }

    public long revision() {
        return state.head().number();
    }

    /**
     * Returns this view, or throws {@link RequestRejectedException} if the caller lacks a
     * permission that the operation could need.
     */
    public ReadView authorize(Caller caller, KvOperation operation) {
        try {
            CommandAuthorizer.check(state, caller, operation);
            return this;
        } catch (AuthException e) {
            throw new RequestRejectedException(e.rejection());
        }
    }

    /**
     * Reads a range. Throws {@link RequestRejectedException} for a compacted or future revision.
     */
    public CommandResult.Range range(KvOperation.Range range) {
        return RangeReader.read(keysAt(range.revision()), range);
    }

    /** Returns the key's current value, or null if the key does not exist. */
    public byte @Nullable [] value(byte[] key) {
        var found = state.head().keys().get(key);
        return found == null ? null : found.value();
    }

    /**
     * Returns a CRC-32C of all keys at a revision. Throws {@link RequestRejectedException} for a
     * compacted or future revision.
     */
    public int hash(long revision) {
        return KeyValueChecksum.of(keysAt(revision));
    }

    /** Executes a read-only transaction. */
    public CommandResult.Txn evaluate(KvOperation.Txn txn) {
        if (txn.writes()) {
            throw new IllegalArgumentException("a transaction that writes must go through the log");
        }
        return (CommandResult.Txn) new MvccTransaction(state, revisionSource).run(txn);
    }

    /** Returns a lease's granted TTL in seconds, or null if the lease does not exist. */
    public @Nullable Long leaseTtlSeconds(long id) {
        var lease = state.leases().get(MvccState.leaseKey(id));
        return lease == null ? null : lease.ttlSeconds();
    }

    /** Returns the IDs of all leases. */
    public List<Long> leases() {
        return state.leases().values().stream().map(MvccState.Lease::id).toList();
    }

    public List<byte[]> keysOfLease(long id) {
        var keys = new ArrayList<byte[]>();
        MvccState.attachmentsOf(id).visit(state.attachments(), keys::add);
        return keys;
    }

    public AuthState auth() {
        return state.auth();
    }

    public Alarms alarms() {
        return state.alarms();
    }

    public int keyCount() {
        return state.head().keys().size();
    }

    OrderStatisticTree<byte[], KeyValue> keysAt(long revision) {
        if (revision <= 0 || revision == revision()) {
            return state.head().keys();
        }
        if (revision > revision()) {
            throw new RequestRejectedException(RequestRejectedException.Reason.FUTURE_REVISION);
        }
        return revisionSource.at(revision).keys();
    }
}
