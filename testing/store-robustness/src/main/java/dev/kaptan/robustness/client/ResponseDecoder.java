package dev.kaptan.robustness.client;

import dev.kaptan.etcd.api.DeleteRangeResponse;
import dev.kaptan.etcd.api.Event;
import dev.kaptan.etcd.api.KeyValue;
import dev.kaptan.etcd.api.PutResponse;
import dev.kaptan.etcd.api.RangeResponse;
import dev.kaptan.etcd.api.ResponseOp;
import dev.kaptan.etcd.api.TxnResponse;
import dev.kaptan.etcd.api.WatchResponse;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.model.ModelEvent;
import dev.kaptan.robustness.model.ModelKeyValue;
import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.robustness.model.StoreErrorCode;

import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Converts protobuf messages to model responses. */
final class ResponseDecoder {

    private ResponseDecoder() {}

    static ModelResponse.Put put(PutResponse message) {
        return new ModelResponse.Put(message.hasPrevKv() ? item(message.getPrevKv()) : null);
    }

    static ModelResponse.Deleted deleted(DeleteRangeResponse message) {
        return new ModelResponse.Deleted(message.getDeleted(), items(message.getPrevKvsList()));
    }

    static ModelResponse.Range got(RangeResponse message) {
        return new ModelResponse.Range(
                items(message.getKvsList()), message.getCount(), message.getMore());
    }

    static ModelResponse.Txn txn(TxnResponse message) {
        return new ModelResponse.Txn(
                message.getSucceeded(),
                message.getResponsesList().stream().map(ResponseDecoder::operation).toList());
    }

    private static ModelResponse operation(ResponseOp message) {
        return switch (message.getResponseCase()) {
            case RESPONSE_PUT -> put(message.getResponsePut());
            case RESPONSE_DELETE_RANGE -> deleted(message.getResponseDeleteRange());
            case RESPONSE_RANGE -> got(message.getResponseRange());
            case RESPONSE_TXN -> txn(message.getResponseTxn());
            case RESPONSE_NOT_SET ->
                    throw new IllegalStateException("a transaction operation has no response");
        };
    }

    static WatchDelivery delivery(WatchResponse message, long at) {
        if (message.getCanceled()) {
            return new WatchDelivery.Canceled(
                    at, message.getCompactRevision(), message.getCancelReason());
        }
        if (message.getCreated()) {
            return new WatchDelivery.Created(at, message.getHeader().getRevision());
        }
        if (message.getEventsCount() == 0) {
            return new WatchDelivery.Progress(at, message.getHeader().getRevision());
        }
        return new WatchDelivery.Events(
                at, message.getEventsList().stream().map(ResponseDecoder::change).toList());
    }

    private static ModelEvent change(Event event) {
        var previous = event.hasPrevKv() ? item(event.getPrevKv()) : null;
        return event.getType() == Event.EventType.DELETE
                ? new ModelEvent.Removed(
                        event.getKv().getKey().toStringUtf8(),
                        event.getKv().getModRevision(),
                        previous)
                : new ModelEvent.Written(item(event.getKv()), previous);
    }

    private static List<ModelKeyValue> items(List<KeyValue> messages) {
        return messages.stream().map(ResponseDecoder::item).toList();
    }

    private static ModelKeyValue item(KeyValue message) {
        return new ModelKeyValue(
                message.getKey().toStringUtf8(),
                message.getValue().toStringUtf8(),
                message.getCreateRevision(),
                message.getModRevision(),
                message.getVersion(),
                message.getLease());
    }

    /**
     * Converts a gRPC error to an outcome: rejected if the error guarantees that the call had no
     * effect, otherwise unknown.
     */
    static CallOutcome failure(Status status) {
        var reason = rejection(String.valueOf(status.getDescription()));
        return reason == null
                ? new CallOutcome.Unknown(status.getCode() + ": " + status.getDescription())
                : new CallOutcome.Rejected(reason);
    }

    private static @Nullable StoreErrorCode rejection(String text) {
        return switch (text) {
            case "etcdserver: mvcc: required revision has been compacted" ->
                    StoreErrorCode.COMPACTED;
            case "etcdserver: mvcc: required revision is a future revision" ->
                    StoreErrorCode.FUTURE_REVISION;
            case "etcdserver: requested lease not found" -> StoreErrorCode.LEASE_NOT_FOUND;
            case "etcdserver: lease already exists" -> StoreErrorCode.LEASE_EXISTS;
            case "etcdserver: duplicate key given in txn request" -> StoreErrorCode.DUPLICATE_KEY;
            case "etcdserver: mvcc: database space exceeded" -> StoreErrorCode.NO_SPACE;
            default -> null;
        };
    }
}
