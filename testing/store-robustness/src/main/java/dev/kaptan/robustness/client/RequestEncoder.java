package dev.kaptan.robustness.client;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.Compare;
import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;
import dev.kaptan.robustness.model.ModelComparison;
import dev.kaptan.robustness.model.ModelRequest;

/** Converts model requests to protobuf messages. */
final class RequestEncoder {

    private RequestEncoder() {}

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static PutRequest put(ModelRequest.Put put) {
        return PutRequest.newBuilder()
                .setKey(bytes(put.key()))
                .setValue(bytes(put.value()))
                .setLease(put.lease())
                .setPrevKv(put.previous())
                .build();
    }

    static DeleteRangeRequest delete(ModelRequest.Delete delete) {
        return DeleteRangeRequest.newBuilder()
                .setKey(bytes(delete.span().key()))
                .setRangeEnd(bytes(delete.span().end()))
                .setPrevKv(delete.previous())
                .build();
    }

    static RangeRequest get(ModelRequest.Get get) {
        return RangeRequest.newBuilder()
                .setKey(bytes(get.span().key()))
                .setRangeEnd(bytes(get.span().end()))
                .setRevision(get.revision())
                .setLimit(get.limit())
                .setSerializable(get.serializable())
                .setKeysOnly(get.readProjection() == ModelRequest.ReadProjection.KEYS)
                .setCountOnly(get.readProjection() == ModelRequest.ReadProjection.COUNT)
                .build();
    }

    static TxnRequest txn(ModelRequest.Txn txn) {
        var message = TxnRequest.newBuilder();
        txn.compare().forEach(each -> message.addCompare(compare(each)));
        txn.success().forEach(each -> message.addSuccess(operation(each)));
        txn.failure().forEach(each -> message.addFailure(operation(each)));
        return message.build();
    }

    private static RequestOp operation(ModelRequest.Operation operation) {
        var message = RequestOp.newBuilder();
        return switch (operation) {
            case ModelRequest.Put put -> message.setRequestPut(put(put)).build();
            case ModelRequest.Delete delete ->
                    message.setRequestDeleteRange(delete(delete)).build();
            case ModelRequest.Get get -> message.setRequestRange(get(get)).build();
            case ModelRequest.Txn txn -> message.setRequestTxn(txn(txn)).build();
        };
    }

    private static Compare compare(ModelComparison comparison) {
        var message =
                Compare.newBuilder()
                        .setKey(bytes(comparison.span().key()))
                        .setRangeEnd(bytes(comparison.span().end()))
                        .setResult(
                                switch (comparison.relation()) {
                                    case EQUAL -> Compare.CompareResult.EQUAL;
                                    case GREATER -> Compare.CompareResult.GREATER;
                                    case LESS -> Compare.CompareResult.LESS;
                                    case NOT_EQUAL -> Compare.CompareResult.NOT_EQUAL;
                                });
        return operand(message, comparison.operand()).build();
    }

    private static Compare.Builder operand(
            Compare.Builder message, ModelComparison.Operand operand) {
        return switch (operand) {
            case ModelComparison.Operand.Value(var value) ->
                    message.setTarget(Compare.CompareTarget.VALUE).setValue(bytes(value));
            case ModelComparison.Operand.Version(long version) ->
                    message.setTarget(Compare.CompareTarget.VERSION).setVersion(version);
            case ModelComparison.Operand.CreateRevision(long revision) ->
                    message.setTarget(Compare.CompareTarget.CREATE).setCreateRevision(revision);
            case ModelComparison.Operand.ModRevision(long revision) ->
                    message.setTarget(Compare.CompareTarget.MOD).setModRevision(revision);
            case ModelComparison.Operand.Lease(long lease) ->
                    message.setTarget(Compare.CompareTarget.LEASE).setLease(lease);
        };
    }
}
