package dev.kaptan.gateway.kms;

import dev.kaptan.kms.api.KeyManagementServiceGrpc;
import dev.kaptan.kms.api.KeyManagementServiceGrpc.KeyManagementServiceBlockingStub;
import dev.kaptan.kms.api.Kms.DecryptRequest;
import dev.kaptan.kms.api.Kms.EncryptRequest;
import dev.kaptan.kms.api.Kms.EncryptResponse;
import dev.kaptan.kms.api.Kms.EncryptedObject;
import dev.kaptan.kms.api.Kms.StatusRequest;
import dev.kaptan.kms.api.Kms.StatusResponse;
import com.google.protobuf.ByteString;


import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The calls of a plug-in behind a socket; each fails as gRPC does, and in time. The plug-in may
 * come later, go, and come back.
 */
final class KmsPluginClient implements AutoCloseable {

    private final Duration timeout;
    private final EventLoopGroup loop;
    private final ManagedChannel channel;

    KmsPluginClient(Path socket, Duration timeout) {
        this.timeout = timeout;
        this.loop =
                new MultiThreadIoEventLoopGroup(
                        1, new DefaultThreadFactory("kms", true), NioIoHandler.newFactory());
        this.channel =
                NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .eventLoopGroup(loop)
                        .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                        .withOption(ChannelOption.SO_KEEPALIVE, null) // gRPC's, for TCP alone
                        .overrideAuthority("localhost") // Go's servers refuse a path
                        .usePlaintext()
                        .build();
    }

    private KeyManagementServiceBlockingStub stub() {
        channel.resetConnectBackoff(); // it may be back
        return KeyManagementServiceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static String uid() {
        return UUID.randomUUID().toString();
    }

    StatusResponse status() {
        return stub().status(StatusRequest.getDefaultInstance());
    }

    EncryptResponse encrypt(byte[] plain) {
        return stub().encrypt(
                        EncryptRequest.newBuilder()
                                .setPlaintext(ByteString.copyFrom(plain))
                                .setUid(uid())
                                .build());
    }

    /** What the plug-in once encrypted for a value. */
    byte[] decrypt(EncryptedObject value) {
        return stub().decrypt(
                        DecryptRequest.newBuilder()
                                .setCiphertext(value.getEncryptedDEKSource())
                                .setKeyId(value.getKeyID())
                                .putAllAnnotations(value.getAnnotationsMap())
                                .setUid(uid())
                                .build())
                .getPlaintext()
                .toByteArray();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
}
