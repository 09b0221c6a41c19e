package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The uncommitted writes of one revision. Only later operations of the same transaction see them.
 */
final class MvccTransaction {

    private final MvccState base;
    private final RevisionSource revisionSource;
    private final long revision;
    private final List<KeyEvent> events = new ArrayList<>(1);
    private OrderStatisticTree<byte[], KeyValue> keys;
    private OrderStatisticTree<byte[], MvccState.Lease> leases;
    private OrderStatisticTree<byte[], byte[]> attachments;

    MvccTransaction(MvccState base, RevisionSource revisionSource) {
        this.base = base;
        this.revisionSource = revisionSource;
        this.revision = base.head().number() + 1;
        this.keys = base.head().keys();
        this.leases = base.leases();
        this.attachments = base.attachments();
    }

    CommandResult run(KvOperation operation) {
        switch (operation) {
            // As in etcd, a put reports a missing lease before a missing key.
            case KvOperation.Put put when put.lease() != 0 -> requireLease(put.lease());
            case KvOperation.Txn txn when txn.hasSeveralOperations() ->
                    new TxnPreconditionChecker(base, revisionSource).check(txn);
            case KvOperation.Put put -> {}
            case KvOperation.Txn txn -> {}
            case KvOperation.Range range -> {}
            case KvOperation.Delete delete -> {}
        }
        return step(operation);
    }

    private CommandResult step(KvOperation operation) {
        return switch (operation) {
            case KvOperation.Range range -> range(range);
            case KvOperation.Put put -> put(put);
            case KvOperation.Delete delete -> delete(delete);
            case KvOperation.Txn txn -> txn(txn);
        };
    }

    /** Returns the state with all changes so far. The revision is unchanged if no key changed. */
    MvccState commit() {
        if (events.isEmpty() && leases == base.leases()) {
            return base;
        }
        var head =
                events.isEmpty() ? base.head() : new Revision(revision, keys, List.copyOf(events));
        return new MvccState(head, leases, attachments, base.auth(), base.alarms());
    }

    CommandResult grant(StoreCommand.LeaseGrant grant) {
        var id = MvccState.leaseKey(grant.id());
        if (leases.get(id) != null) {
            throw new RequestRejectedException(RequestRejectedException.Reason.LEASE_EXISTS);
        }
        leases = leases.put(id, new MvccState.Lease(grant.id(), grant.ttlSeconds()));
        return new CommandResult.LeaseGranted(grant.id(), grant.ttlSeconds());
    }

    CommandResult revoke(StoreCommand.LeaseRevoke revoke) {
        requireLease(revoke.id());
        var attached = new ArrayList<byte[]>();
        MvccState.attachmentsOf(revoke.id()).visit(attachments, attached::add);
        attached.forEach(this::deleteKey);
        leases = leases.remove(MvccState.leaseKey(revoke.id()));
        return new CommandResult.LeaseRevoked();
    }

    /** Replays a change made by another member's transaction. */
    void replay(KeyChange change) {
        var entry = change.entry();
        var existing = keys.get(entry.key());
        if (change.deletion()) {
            keys = keys.remove(entry.key());
            reattach(entry.key(), existing, 0);
            events.add(new KeyEvent.Delete(entry, existing));
        } else {
            keys = keys.put(entry.key(), entry);
            reattach(entry.key(), existing, entry.lease());
            events.add(new KeyEvent.Put(entry, existing));
        }
    }

    /** Replays a lease granted by another member, replacing any existing entry. */
    void replay(MvccState.Lease lease) {
        leases = leases.put(MvccState.leaseKey(lease.id()), lease);
    }

    /** Removes a lease. Its keys are deleted by separate changes. */
    void replayRevocation(long id) {
        leases = leases.remove(MvccState.leaseKey(id));
    }

    private CommandResult.Range range(KvOperation.Range range) {
        long at = range.revision();
        return RangeReader.read(
                at <= 0 ? keys : new ReadView(base, revisionSource).keysAt(at), range);
    }

    private CommandResult.Put put(KvOperation.Put put) {
        var existing = keys.get(put.key());
        if (existing == null && (put.ignoreValue() || put.ignoreLease())) {
            throw new RequestRejectedException(RequestRejectedException.Reason.KEY_NOT_FOUND);
        }
        long lease = put.ignoreLease() && existing != null ? existing.lease() : put.lease();
        byte[] value = put.ignoreValue() && existing != null ? existing.value() : put.value();
        if (lease != 0) {
            requireLease(lease);
        }
        var written =
                new KeyValue(
                        existing == null ? put.key() : existing.key(),
                        value,
                        existing == null ? revision : existing.createRevision(),
                        revision,
                        existing == null ? 1 : existing.version() + 1,
                        lease);
        keys = keys.put(written.key(), written);
        reattach(written.key(), existing, lease);
        events.add(new KeyEvent.Put(written, existing));
        return new CommandResult.Put(put.previous() ? existing : null);
    }

    private CommandResult.Delete delete(KvOperation.Delete delete) {
        var deleted = new ArrayList<KeyValue>();
        delete.range().visit(keys, deleted::add);
        deleted.forEach(entry -> deleteKey(entry.key()));
        return new CommandResult.Delete(deleted.size(), delete.previous() ? deleted : List.of());
    }

    private CommandResult.Txn txn(KvOperation.Txn txn) {
        // As in etcd (compareToPath), even nested comparisons use the state from before the
        // transaction.
        boolean succeeded = txn.conditionsMatch(base.head().keys());
        var results = new ArrayList<CommandResult>();
        for (var operation : succeeded ? txn.success() : txn.failure()) {
            results.add(step(operation));
        }
        return new CommandResult.Txn(succeeded, results);
    }

    private void deleteKey(byte[] key) {
        var existing = keys.get(key);
        if (existing == null) {
            return;
        }
        keys = keys.remove(key);
        reattach(key, existing, 0);
        events.add(new KeyEvent.Delete(KeyValue.deleted(existing.key(), revision), existing));
    }

    private void reattach(byte[] key, @Nullable KeyValue existing, long lease) {
        long before = existing == null ? 0 : existing.lease();
        if (before == lease) {
            return;
        }
        if (before != 0) {
            attachments = attachments.remove(MvccState.attachmentKey(before, key));
        }
        if (lease != 0) {
            attachments = attachments.put(MvccState.attachmentKey(lease, key), key);
        }
    }

    private void requireLease(long id) {
        if (leases.get(MvccState.leaseKey(id)) == null) {
            throw new RequestRejectedException(RequestRejectedException.Reason.LEASE_NOT_FOUND);
        }
    }
}
