package dev.kaptan.state.mvcc;

import java.util.List;

/**
 * Checks a transaction before it begins, as etcd does (apply.go: checkRequests): first all puts of the branch that would be executed, then all its reads. Throws {@link RequestRejectedException}.
 */
final class TxnPreconditions {

    private final MvccState base;
    private final RevisionSource past;

    TxnPreconditions(MvccState base, RevisionSource past) {
        this.base = base;
        this.past = past;
    }

    void check(KvOperation.Txn txn) {
        puts(txn);
        reads(txn);
    }

    private void puts(KvOperation.Txn txn) {
        for (var operation : branch(txn)) {
            switch (operation) {
                case KvOperation.Put put -> put(put);
                case KvOperation.Txn nested -> puts(nested);
                case KvOperation.Range range -> {}
                case KvOperation.Delete delete -> {}
            }
        }
    }

    private void reads(KvOperation.Txn txn) {
        for (var operation : branch(txn)) {
            switch (operation) {
                case KvOperation.Range range -> new ReadView(base, past).keysAt(range.revision());
                case KvOperation.Txn nested -> reads(nested);
                case KvOperation.Put put -> {}
                case KvOperation.Delete delete -> {}
            }
        }
    }

    private List<KvOperation> branch(KvOperation.Txn txn) {
        return txn.holds(base.head().keys()) ? txn.success() : txn.failure();
    }

    private void put(KvOperation.Put put) {
        boolean needsKey = put.ignoreValue() || put.ignoreLease();
        if (needsKey && base.head().keys().get(put.key()) == null) {
            throw new RequestRejectedException(RequestRejectedException.Reason.KEY_NOT_FOUND);
        }
        if (put.lease() != 0 && base.leases().get(MvccState.leaseKey(put.lease())) == null) {
            throw new RequestRejectedException(RequestRejectedException.Reason.LEASE_NOT_FOUND);
        }
    }
}
