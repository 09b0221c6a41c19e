package dev.kaptan.state.grpc;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Implements etcd's {@code hasleader} option ({@code clientv3.WithRequireLeader}). kube-apiserver
 * sets it on watches, and etcd's Go client sets it on keep-alives. Such calls are rejected while no
 * leader is known, and their streams are closed after three consecutive checks find no leader. See
 * etcd's {@code server/etcdserver/api/v3rpc/interceptor.go}.
 */
final class RequireLeaderInterceptor implements ServerInterceptor {

    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final String REQUIRED = "true";

    /**
     * The number of consecutive checks without a leader after which streams are closed (etcd's
     * maxNoLeaderCnt).
     */
    private static final int MAX_NO_LEADER_COUNT = 3;

    private final LongSupplier leader;
    private final Set<AbortableServerCall<?, ?>> streams = ConcurrentHashMap.newKeySet();
    private int noLeaderCount;

    /** Creates the interceptor. {@code leader} supplies the leader's ID, or 0 if none is known. */
    RequireLeaderInterceptor(LongSupplier leader) {
        this.leader = leader;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!REQUIRED.equals(headers.get(HAS_LEADER))) {
            return next.startCall(call, headers);
        }
        if (leader.getAsLong() == 0) {
            call.close(EtcdError.NO_LEADER.status(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (call.getMethodDescriptor().getType() == MethodType.UNARY) {
            return next.startCall(call, headers);
        }
        var stream = new AbortableServerCall<>(call, streams::remove);
        var listener = stream.start(headers, next);
        streams.add(stream);
        return listener;
    }

    /**
     * Closes the streams that require a leader if there has been none for too long. Call this from
     * one thread once a second, which is etcd's election timeout.
     */
    void check() {
        noLeaderCount = leader.getAsLong() == 0 ? noLeaderCount + 1 : 0;
        if (noLeaderCount >= MAX_NO_LEADER_COUNT) {
            streams.forEach(stream -> stream.abort(EtcdError.NO_LEADER.status()));
        }
    }
}
