package dev.kaptan.state.grpc;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;
import dev.kaptan.state.mvcc.KeyRange;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Enforces etcd's transaction rules: a limited number of operations, and no key modified twice. */
final class TxnValidator {

    /** The default of etcd's {@code --max-txn-ops}. */
    static final int MAX_OPERATIONS = 128;

    /** The keys that a list of operations changes. */
    private record ModifiedKeys(Set<ByteString> puts, List<KeyRange> deletes) {}

    private TxnValidator() {}

    /**
     * Validates a transaction. The checks run in the same order as in etcd (api/v3rpc/key.go), so a
     * request with several faults gets the same error.
     */
    static void check(TxnRequest request) {
        checkShape(request, MAX_OPERATIONS);
        changes(request.getSuccessList());
        changes(request.getFailureList());
    }

    private static void checkShape(TxnRequest request, int allowed) {
        int most =
                Math.max(
                        request.getCompareCount(),
                        Math.max(request.getSuccessCount(), request.getFailureCount()));
        if (most > allowed) {
            throw EtcdError.TOO_MANY_OPS.exception();
        }
        request.getCompareList().forEach(each -> KvRequestConverter.requireKey(each.getKey()));
        for (var branch : List.of(request.getSuccessList(), request.getFailureList())) {
            branch.forEach(operation -> checkShape(operation, allowed - most));
        }
    }

    private static void checkShape(RequestOp operation, int allowed) {
        switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> KvRequestConverter.range(operation.getRequestRange());
            case REQUEST_PUT -> KvRequestConverter.check(operation.getRequestPut());
            case REQUEST_DELETE_RANGE ->
                    KvRequestConverter.requireKey(operation.getRequestDeleteRange().getKey());
            case REQUEST_TXN -> checkShape(operation.getRequestTxn(), allowed);
            case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
        }
    }

    private static ModifiedKeys changes(List<RequestOp> operations) {
        var modifiedKeys = new ModifiedKeys(new HashSet<>(), new ArrayList<>());
        for (var operation : operations) {
            if (operation.hasRequestDeleteRange()) {
                var delete = operation.getRequestDeleteRange();
                modifiedKeys.deletes.add(
                        KvRequestConverter.keys(delete.getKey(), delete.getRangeEnd()));
            }
        }
        for (var operation : operations) {
            if (operation.hasRequestTxn()) {
                addNested(modifiedKeys, operation.getRequestTxn());
            }
        }
        for (var operation : operations) {
            if (operation.hasRequestPut()) {
                addPut(modifiedKeys, operation.getRequestPut().getKey());
            }
        }
        return modifiedKeys;
    }

    /**
     * Adds the keys that a nested transaction modifies. Its two branches may modify the same key,
     * because only one runs.
     */
    private static void addNested(ModifiedKeys outer, TxnRequest nested) {
        var success = changes(nested.getSuccessList());
        var failure = changes(nested.getFailureList());
        var either = new HashSet<>(success.puts);
        either.addAll(failure.puts);
        either.forEach(key -> addPut(outer, key));
        outer.deletes.addAll(success.deletes);
        outer.deletes.addAll(failure.deletes);
    }

    private static void addPut(ModifiedKeys modifiedKeys, ByteString key) {
        var bytes = key.toByteArray();
        if (!modifiedKeys.puts.add(key)
                || modifiedKeys.deletes.stream().anyMatch(range -> range.contains(bytes))) {
            throw EtcdError.DUPLICATE_KEY.exception();
        }
    }
}
