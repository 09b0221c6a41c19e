package dev.kaptan.state.ratis;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.FutureCallback;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.Futures;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NegotiationType;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Sends peer calls to other members over gRPC. */
final class PeerClient implements AutoCloseable {

    /** The interval of the keep-alive pings that detect dead or unreachable members. */
    private static final int KEEP_ALIVE_SECONDS = 10;

    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final byte[] EMPTY_PAYLOAD = {};

    private final RaftGroupId group;
    private final @Nullable SslContext tls;
    private final CallOptions options;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();

    PeerClient(RaftGroupId group, @Nullable SslContext tls, PeerTrafficMeter trafficMeter) {
        this.group = group;
        this.tls = tls;
        this.options =
                CallOptions.DEFAULT.withStreamTracerFactory(trafficMeter.clientTracerFactory());
    }

    /** Requests a member's Raft term. Any running member responds immediately. */
    CompletableFuture<Long> term(String address, Duration timeout) {
        return call(address, PeerCallType.TERM, EMPTY_PAYLOAD, timeout)
                .thenApply(response -> PeerResponseCodec.read(response).number());
    }

    /**
     * Sends a call to a peer. If the future fails with a gRPC exception, the call may still have
     * been executed.
     */
    CompletableFuture<byte[]> call(
            String address, PeerCallType call, byte[] content, Duration timeout) {
        // Use gRPC's root context. Otherwise this outbound call would be cancelled when the inbound
        // call that triggered it ends.
        var outer = Context.ROOT.attach();
        try {
            return start(address, call, content, timeout);
        } finally {
            Context.ROOT.detach(outer);
        }
    }

    private CompletableFuture<byte[]> start(
            String address, PeerCallType call, byte[] content, Duration timeout) {
        var response = new CompletableFuture<byte[]>();
        var withDeadline = options.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        Futures.addCallback(
                ClientCalls.futureUnaryCall(
                        channel(address).newCall(PeerGrpcMethod.CALL, withDeadline),
                        request(call, content)),
                new FutureCallback<byte[]>() {
                    @Override
                    public void onSuccess(byte[] result) {
                        response.complete(result);
                    }

                    @Override
                    public void onFailure(Throwable cause) {
                        response.completeExceptionally(cause);
                    }
                },
                MoreExecutors.directExecutor());
        return response;
    }

    /** Returns whether the peer is connected, and starts connecting if it is not. */
    boolean isConnected(String address) {
        return channel(address).getState(false) == ConnectivityState.READY;
    }

    /**
     * Makes the next call resolve the address again. In-flight calls continue on the old
     * connection.
     */
    void reconnect(String address) {
        var old = channels.remove(address);
        if (old != null) {
            old.shutdown();
        }
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }

    /**
     * Returns the channel to a peer. Resets its backoff after a failure, so that a restarted member
     * is reconnected immediately.
     */
    private ManagedChannel channel(String address) {
        var channel = channels.computeIfAbsent(address, this::connect);
        if (channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        return channel;
    }

    private byte[] request(PeerCallType call, byte[] content) {
        var uuid = group.getUuid();
        return ByteBuffer.allocate(PeerCallService.HEADER_BYTES + content.length)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .put((byte) call.ordinal())
                .put(content)
                .array();
    }

    private ManagedChannel connect(String address) {
        var builder =
                NettyChannelBuilder.forTarget(address)
                        .proxyDetector(target -> null)
                        .disableRetry()
                        .directExecutor()
                        .maxInboundMessageSize(MAX_RESPONSE_BYTES)
                        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
        return tls == null
                ? builder.negotiationType(NegotiationType.PLAINTEXT).build()
                : builder.sslContext(tls).build();
    }
}
