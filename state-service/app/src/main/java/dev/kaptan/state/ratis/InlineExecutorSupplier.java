package dev.kaptan.state.ratis;

import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Receives entries and short questions on the connection's own thread. Ratis only checks entries
 * there, and {@link PeerService} moves blocking calls to other threads. All other calls may block
 * and get a thread.
 */
final class InlineExecutorSupplier implements ServerCallExecutorSupplier {

    private static final Set<String> BRIEF =
            Set.of(
                    RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName(),
                    PeerGrpcMethod.CALL.getFullMethodName());

    /** Null for gRPC's own. */
    @Override
    public <A, B> @Nullable Executor getExecutor(ServerCall<A, B> call, Metadata metadata) {
        return BRIEF.contains(call.getMethodDescriptor().getFullMethodName())
                ? Runnable::run
                : null;
    }
}
