package dev.kaptan.state.mvcc;

import java.util.List;

/**
 * Validates a transaction before it runs. As etcd does (apply.go: checkRequests), checks the puts
 * of the branch that will run first, then its reads. Throws {@link RequestRejectedException} for an
 * invalid operation.
 */
final class TxnPreconditionChecker {

    private final MvccState base;
    private final RevisionSource revisionSource;

    TxnPreconditionChecker(MvccState base, RevisionSource revisionSource) {
        this.base = base;
        this.revisionSource = revisionSource;
    }

    void check(KvOperation.Txn txn) {
        checkPuts(txn);
        checkReads(txn);
    }

    private void checkPuts(KvOperation.Txn txn) {
        for (var operation : branch(txn)) {
            switch (operation) {
                case KvOperation.Put put -> checkPut(put);
                case KvOperation.Txn nested -> checkPuts(nested);
                case KvOperation.Range range -> {}
                case KvOperation.Delete delete -> {}
            }
        }
    }

    private void checkReads(KvOperation.Txn txn) {
        for (var operation : branch(txn)) {
            switch (operation) {
                case KvOperation.Range range ->
                        new ReadView(base, revisionSource).keysAt(range.revision());
                case KvOperation.Txn nested -> checkReads(nested);
                case KvOperation.Put put -> {}
                case KvOperation.Delete delete -> {}
            }
        }
    }

    private List<KvOperation> branch(KvOperation.Txn txn) {
        return txn.conditionsMatch(base.head().keys()) ? txn.success() : txn.failure();
    }

    private void checkPut(KvOperation.Put put) {
        boolean needsKey = put.ignoreValue() || put.ignoreLease();
        if (needsKey && base.head().keys().get(put.key()) == null) {
            throw new RequestRejectedException(RequestRejectedException.Reason.KEY_NOT_FOUND);
        }
        if (put.lease() != 0 && base.leases().get(MvccState.leaseKey(put.lease())) == null) {
            throw new RequestRejectedException(RequestRejectedException.Reason.LEASE_NOT_FOUND);
        }
    }
}
