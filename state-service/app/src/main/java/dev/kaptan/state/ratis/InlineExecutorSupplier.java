package dev.kaptan.state.ratis;

import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Runs AppendEntries and peer calls on the connection's own thread. Ratis only validates entries
 * there, and {@link PeerCallService} moves blocking calls to other threads. All other calls may
 * block and get their own thread.
 */
final class InlineExecutorSupplier implements ServerCallExecutorSupplier {

    private static final Set<String> INLINE_METHODS =
            Set.of(
                    RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName(),
                    PeerGrpcMethod.CALL.getFullMethodName());

    /** Returns null to use gRPC's default executor. */
    @Override
    public <A, B> @Nullable Executor getExecutor(ServerCall<A, B> call, Metadata metadata) {
        return INLINE_METHODS.contains(call.getMethodDescriptor().getFullMethodName())
                ? Runnable::run
                : null;
    }
}
