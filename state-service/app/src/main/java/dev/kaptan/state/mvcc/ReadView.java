package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthException;
import dev.kaptan.state.auth.AuthState;
import dev.kaptan.state.auth.Caller;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The store as it was at one moment: reads of one view agree with each other. */
public final class ReadView {

    private final MvccState state;
    private final RevisionSource past;

    ReadView(MvccState state, RevisionSource past) {
        this.state = state;
        this.past = past;
    }

    public long revision() {
        return state.head().number();
    }

    /**
     * Throws {@link RequestRejectedException} unless the caller may do what the operation could do.
     */
    public ReadView permitting(Caller caller, KvOperation operation) {
        try {
            CommandAuthorizer.check(state, caller, operation);
            return this;
        } catch (AuthException e) {
            throw new RequestRejectedException(e.refusal());
        }
    }

    /**
     * Throws {@link RequestRejectedException} for a revision that is compacted or yet to come.
     */
    public CommandResult.Range range(KvOperation.Range range) {
        return RangeReader.of(keysAt(range.revision()), range);
    }

    /** What a key has now; null if there is no such key. */
    public byte @Nullable [] value(byte[] key) {
        var found = state.head().keys().get(key);
        return found == null ? null : found.value();
    }

    /** A CRC-32C of all keys at a revision; refused as a read of that revision is. */
    public int hash(long revision) {
        return KeyValueChecksum.of(keysAt(revision));
    }

    /** Carries out a transaction that cannot write. */
    public CommandResult.Txn evaluate(KvOperation.Txn txn) {
        if (txn.writes()) {
            throw new IllegalArgumentException("a transaction that writes must go through the log");
        }
        return (CommandResult.Txn) new MvccTransaction(state, past).run(txn);
    }

    /** The seconds a lease was granted for, null if there is no such lease. */
    public @Nullable Long leaseTtlSeconds(long id) {
        var lease = state.leases().get(MvccState.leaseKey(id));
        return lease == null ? null : lease.ttlSeconds();
    }

    /** Ids of all leases. */
    public List<Long> leases() {
        return state.leases().values().stream().map(MvccState.Lease::id).toList();
    }

    public List<byte[]> keysOfLease(long id) {
        var keys = new ArrayList<byte[]>();
        state.attachments().visit(MvccState.attachmentsOf(id), keys::add);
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

    OrderStatisticTree<KeyValue> keysAt(long revision) {
        if (revision <= 0 || revision == revision()) {
            return state.head().keys();
        }
        if (revision > revision()) {
            throw new RequestRejectedException(RequestRejectedException.Reason.FUTURE_REVISION);
        }
        return past.at(revision).keys();
    }
}
