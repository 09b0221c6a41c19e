package dev.kaptan.state.grpc;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.Compare;
import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.RangeSort;
import dev.kaptan.state.mvcc.TxnComparison;

import io.grpc.Status;

import java.util.List;

/**
 * Converts etcd KV requests to operations. Throws an {@link EtcdError} for requests that etcd
 * rejects before reading any data.
 */
final class KvRequestConverter {

    private KvRequestConverter() {}

    static KvOperation.Range range(RangeRequest request) {
        return new KvOperation.Range(
                keys(request.getKey(), request.getRangeEnd()),
                request.getLimit(),
                request.getRevision(),
                sort(request),
                request.getKeysOnly(),
                request.getCountOnly(),
                new KvOperation.RevisionBounds(
                        request.getMinModRevision(),
                        request.getMaxModRevision(),
                        request.getMinCreateRevision(),
                        request.getMaxCreateRevision()));
    }

    static void requireKey(ByteString key) {
        require(!key.isEmpty(), EtcdError.EMPTY_KEY);
    }

    static void check(PutRequest request) {
        requireKey(request.getKey());
        require(
                !request.getIgnoreValue() || request.getValue().isEmpty(),
                EtcdError.VALUE_PROVIDED);
        require(!request.getIgnoreLease() || request.getLease() == 0, EtcdError.LEASE_PROVIDED);
    }

    static KvOperation.Put put(PutRequest request) {
        check(request);
        return new KvOperation.Put(
                request.getKey().toByteArray(),
                request.getValue().toByteArray(),
                request.getLease(),
                request.getPrevKv(),
                request.getIgnoreValue(),
                request.getIgnoreLease());
    }

    static KvOperation.Delete delete(DeleteRangeRequest request) {
        return new KvOperation.Delete(
                keys(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    static KvOperation.Txn txn(TxnRequest request) {
        TxnValidator.check(request);
        return nested(request);
    }

    static KeyRange keys(ByteString key, ByteString rangeEnd) {
        require(!key.isEmpty(), EtcdError.EMPTY_KEY);
        return KeyRange.of(key.toByteArray(), rangeEnd.toByteArray());
    }

    private static KvOperation.Txn nested(TxnRequest request) {
        return new KvOperation.Txn(
                request.getCompareList().stream().map(KvRequestConverter::comparison).toList(),
                operations(request.getSuccessList()),
                operations(request.getFailureList()));
    }

    private static List<KvOperation> operations(List<RequestOp> requests) {
        return requests.stream().map(KvRequestConverter::operation).toList();
    }

    private static KvOperation operation(RequestOp request) {
        return switch (request.getRequestCase()) {
            case REQUEST_RANGE -> range(request.getRequestRange());
            case REQUEST_PUT -> put(request.getRequestPut());
            case REQUEST_DELETE_RANGE -> delete(request.getRequestDeleteRange());
            case REQUEST_TXN -> nested(request.getRequestTxn());
            case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
        };
    }

    private static TxnComparison comparison(Compare compare) {
        return new TxnComparison(
                keys(compare.getKey(), compare.getRangeEnd()), relation(compare), operand(compare));
    }

    private static TxnComparison.Operand operand(Compare compare) {
        return switch (compare.getTarget()) {
            case VERSION -> new TxnComparison.Operand.Version(compare.getVersion());
            case CREATE -> new TxnComparison.Operand.CreateRevision(compare.getCreateRevision());
            case MOD -> new TxnComparison.Operand.ModRevision(compare.getModRevision());
            case VALUE -> new TxnComparison.Operand.Value(compare.getValue().toByteArray());
            case LEASE -> new TxnComparison.Operand.Lease(compare.getLease());
            case UNRECOGNIZED ->
                    throw Status.INVALID_ARGUMENT
                            .withDescription(
                                    "unknown comparison target " + compare.getTargetValue())
                            .asRuntimeException();
        };
    }

    private static TxnComparison.Relation relation(Compare compare) {
        return switch (compare.getResult()) {
            case EQUAL -> TxnComparison.Relation.EQUAL;
            case GREATER -> TxnComparison.Relation.GREATER;
            case LESS -> TxnComparison.Relation.LESS;
            case NOT_EQUAL -> TxnComparison.Relation.NOT_EQUAL;
            case UNRECOGNIZED -> throw EtcdError.INVALID_SORT.exception();
        };
    }

    private static RangeSort sort(RangeRequest request) {
        var target =
                switch (request.getSortTarget()) {
                    case KEY -> RangeSort.SortTarget.KEY;
                    case VERSION -> RangeSort.SortTarget.VERSION;
                    case CREATE -> RangeSort.SortTarget.CREATE_REVISION;
                    case MOD -> RangeSort.SortTarget.MOD_REVISION;
                    case VALUE -> RangeSort.SortTarget.VALUE;
                    case UNRECOGNIZED -> throw EtcdError.INVALID_SORT.exception();
                };
        return switch (request.getSortOrder()) {
            // As in etcd, a request with a sort target but no sort order applies the limit first
            // and then sorts ascending.
            case NONE -> new RangeSort(target, false, target != RangeSort.SortTarget.KEY);
            case ASCEND -> new RangeSort(target, false);
            case DESCEND -> new RangeSort(target, true);
            case UNRECOGNIZED -> throw EtcdError.INVALID_SORT.exception();
        };
    }

    private static void require(boolean condition, EtcdError otherwise) {
        if (!condition) {
            throw otherwise.exception();
        }
    }
}
