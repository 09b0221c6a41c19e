package dev.kaptan.robustness.client;

import dev.kaptan.etcd.api.CompactionRequest;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.LeaseGrantRequest;
import dev.kaptan.etcd.api.LeaseGrpc;
import dev.kaptan.etcd.api.LeaseRevokeRequest;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A client of one member. It never retries, since a retried call could take effect twice. */
public final class MemberClient implements AutoCloseable {

    private static final int MAX_MESSAGE_BYTES = 64 << 20;

    private final ManagedChannel channel;

    public MemberClient(int port) {
        channel =
                ManagedChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .disableRetry()
                        .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                        .build();
    }

    ManagedChannel channel() {
        return channel;
    }

    /** Sends the request and waits for the response until the timeout. */
    public CallOutcome call(ModelRequest request, Duration timeout) {
        try {
            return send(request, timeout.toMillis());
        } catch (StatusRuntimeException e) {
            return ResponseDecoder.failure(e.getStatus());
        }
    }

    /** Resets gRPC's backoff so that the channel reconnects immediately. */
    public void reconnect() {
        channel.resetConnectBackoff();
    }

    private CallOutcome send(ModelRequest request, long millis) {
        var kv = KVGrpc.newBlockingStub(channel).withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
        return switch (request) {
            case ModelRequest.Put put -> {
                var reply = kv.put(RequestEncoder.put(put));
                yield succeeded(reply.getHeader().getRevision(), ResponseDecoder.put(reply));
            }
            case ModelRequest.Delete delete -> {
                var reply = kv.deleteRange(RequestEncoder.delete(delete));
                yield succeeded(reply.getHeader().getRevision(), ResponseDecoder.deleted(reply));
            }
            case ModelRequest.Get get -> {
                var reply = kv.range(RequestEncoder.get(get));
                yield succeeded(reply.getHeader().getRevision(), ResponseDecoder.got(reply));
            }
            case ModelRequest.Txn txn -> {
                var reply = kv.txn(RequestEncoder.txn(txn));
                yield succeeded(reply.getHeader().getRevision(), ResponseDecoder.txn(reply));
            }
            case ModelRequest.Compact(long revision) -> {
                var message = CompactionRequest.newBuilder().setRevision(revision).build();
                var reply = kv.compact(message);
                yield succeeded(reply.getHeader().getRevision(), new ModelResponse.Compacted());
            }
            case ModelRequest.LeaseGrant grant -> grant(grant, millis);
            case ModelRequest.LeaseRevoke(long id) -> {
                var message = LeaseRevokeRequest.newBuilder().setID(id).build();
                var reply = leases(millis).leaseRevoke(message);
                yield succeeded(reply.getHeader().getRevision(), new ModelResponse.LeaseRevoked());
            }
            case ModelRequest.LeaseKeepAlive(long id) ->
                    LeaseKeepAliveCall.once(channel, id, millis);
        };
    }

    private CallOutcome grant(ModelRequest.LeaseGrant grant, long millis) {
        var message =
                LeaseGrantRequest.newBuilder().setID(grant.id()).setTTL(grant.ttlSeconds()).build();
        var reply = leases(millis).leaseGrant(message);
        return succeeded(
                reply.getHeader().getRevision(),
                new ModelResponse.LeaseGranted(reply.getID(), reply.getTTL()));
    }

    private LeaseGrpc.LeaseBlockingStub leases(long millis) {
        return LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    }

    static CallOutcome succeeded(long revision, ModelResponse modelResponse) {
        return new CallOutcome.Succeeded(revision, modelResponse);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
