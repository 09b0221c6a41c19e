package dev.kaptan.state.ratis;

import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Runs AppendEntries and {@link PeerCallService} calls on the connection's thread, because neither
 * blocks it. All other gRPC calls may block and get their own thread.
 */
final class InlineExecutorSupplier implements ServerCallExecutorSupplier {

    private static final Set<String> INLINE_METHODS =
            Set.of(
                    RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName(),
                    PeerGrpcMethod.CALL.getFullMethodName());

    /** Returns a direct executor for non-blocking calls, or null to use gRPC's default. */
    @Override
    public <A, B> @Nullable Executor getExecutor(ServerCall<A, B> call, Metadata metadata) {
        return INLINE_METHODS.contains(call.getMethodDescriptor().getFullMethodName())
                ? Runnable::run
                : null;
    }
}
