package dev.kaptan.state.grpc;

import com.google.protobuf.UnsafeByteOperations;

import dev.kaptan.etcd.api.DeleteRangeResponse;
import dev.kaptan.etcd.api.PutResponse;
import dev.kaptan.etcd.api.RangeResponse;
import dev.kaptan.etcd.api.ResponseHeader;
import dev.kaptan.etcd.api.TxnResponse;
import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.KeyEvent;
import dev.kaptan.state.mvcc.KeyValue;

/** Builds etcd's KV responses. Keys and values are immutable, so they are not copied. */
final class KvResponseFactory {

    private KvResponseFactory() {}

    static RangeResponse range(ResponseHeader header, CommandResult.Range result) {
        var response =
                RangeResponse.newBuilder()
                        .setHeader(header)
                        .setCount(result.count())
                        .setMore(result.more());
        result.entries().forEach(entry -> response.addKvs(keyValue(entry)));
        return response.build();
    }

    static PutResponse put(ResponseHeader header, CommandResult.Put result) {
        var response = PutResponse.newBuilder().setHeader(header);
        var previous = result.previous();
        if (previous != null) {
            response.setPrevKv(keyValue(previous));
        }
        return response.build();
    }

    static DeleteRangeResponse delete(ResponseHeader header, CommandResult.Delete result) {
        var response =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.deleted());
        result.previous().forEach(entry -> response.addPrevKvs(keyValue(entry)));
        return response.build();
    }

    static TxnResponse txn(ResponseHeader header, CommandResult.Txn result) {
        return new TxnResponseBuilder(header, result).build();
    }

    static dev.kaptan.etcd.api.Event event(KeyEvent event, boolean withPrevious) {
        var type =
                event instanceof KeyEvent.Put
                        ? dev.kaptan.etcd.api.Event.EventType.PUT
                        : dev.kaptan.etcd.api.Event.EventType.DELETE;
        var response =
                dev.kaptan.etcd.api.Event.newBuilder().setType(type).setKv(keyValue(event.entry()));
        var previous = event.previous();
        if (withPrevious && previous != null) {
            response.setPrevKv(keyValue(previous));
        }
        return response.build();
    }

    private static dev.kaptan.etcd.api.KeyValue keyValue(KeyValue entry) {
        return dev.kaptan.etcd.api.KeyValue.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(entry.key()))
                .setValue(UnsafeByteOperations.unsafeWrap(entry.value()))
                .setCreateRevision(entry.createRevision())
                .setModRevision(entry.modRevision())
                .setVersion(entry.version())
                .setLease(entry.lease())
                .build();
    }
}
