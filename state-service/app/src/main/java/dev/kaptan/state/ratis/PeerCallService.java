package dev.kaptan.state.ratis;

import dev.kaptan.service.concurrent.Futures;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Serves peer calls. A request starts with the cluster ID and the call type. Members of other
 * clusters are rejected.
 */
final class PeerCallService {

    static final int HEADER_BYTES = 2 * Long.BYTES + 1;

    /** Handles decoded peer calls. */
    interface CallHandler {
        /**
         * Handles a call. May block unless {@link PeerCallType#isNonBlocking} is true. A failure is
         * sent to the caller through {@link PeerResponseCodec#encodeFailure}.
         */
        CompletionStage<byte[]> handle(PeerCallType call, byte[] content);
    }

    private final UUID cluster;
    private final Executor executor;
    private volatile @Nullable CallHandler handler;

    PeerCallService(RaftGroupId group, Executor executor) {
        this.cluster = group.getUuid();
        this.executor = executor;
    }

    /** Sets the handler and starts serving calls. */
    void setHandler(CallHandler newHandler) {
        handler = newHandler;
    }

    ServerServiceDefinition definition() {
        return ServerServiceDefinition.builder(PeerGrpcMethod.SERVICE)
                .addMethod(PeerGrpcMethod.CALL, ServerCalls.asyncUnaryCall(this::serve))
                .build();
    }

    private void serve(byte[] request, StreamObserver<byte[]> client) {
        var current = handler;
        if (request.length < HEADER_BYTES || current == null) {
            client.onError(Status.UNAVAILABLE.withDescription("starting").asRuntimeException());
            return;
        }
        var head = ByteBuffer.wrap(request);
        var from = new UUID(head.getLong(), head.getLong());
        int call = head.get();
        if (!from.equals(cluster) || call < 0 || call >= PeerCallType.values().length) {
            client.onError(
                    Status.FAILED_PRECONDITION
                            .withDescription("this member belongs to the cluster " + cluster)
                            .asRuntimeException());
            return;
        }
        var content = Arrays.copyOfRange(request, HEADER_BYTES, request.length);
        var requested = PeerCallType.values()[call];
        if (requested.isNonBlocking()) {
            handle(current, requested, content, client);
        } else {
            executor.execute(() -> handle(current, requested, content, client));
        }
    }

    private static void handle(
            CallHandler handler, PeerCallType call, byte[] content, StreamObserver<byte[]> client) {
        try {
            handler.handle(call, content)
                    .whenComplete((response, failure) -> send(client, response, failure));
        } catch (RuntimeException e) {
            send(client, null, e);
        }
    }

    private static void send(
            StreamObserver<byte[]> client,
            byte @Nullable [] response,
            @Nullable Throwable failure) {
        var rejection = failure == null ? new IllegalStateException() : Futures.cause(failure);
        client.onNext(
                response != null
                        ? PeerResponseCodec.encodeSuccess(response)
                        : PeerResponseCodec.encodeFailure(rejection));
        client.onCompleted();
    }
}
