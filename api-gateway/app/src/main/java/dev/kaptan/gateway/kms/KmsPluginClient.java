package dev.kaptan.gateway.kms;

import com.google.protobuf.ByteString;

import dev.kaptan.kms.api.KeyManagementServiceGrpc;
import dev.kaptan.kms.api.KeyManagementServiceGrpc.KeyManagementServiceBlockingStub;
import dev.kaptan.kms.api.Kms.DecryptRequest;
import dev.kaptan.kms.api.Kms.EncryptRequest;
import dev.kaptan.kms.api.Kms.EncryptResponse;
import dev.kaptan.kms.api.Kms.EncryptedObject;
import dev.kaptan.kms.api.Kms.StatusRequest;
import dev.kaptan.kms.api.Kms.StatusResponse;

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
 * A gRPC client for a KMS plugin on a Unix socket. Each call has a deadline and fails with a gRPC
 * status. The plugin may start late or restart.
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
                        .withOption(
                                ChannelOption.SO_KEEPALIVE,
                                null) // gRPC's default, which applies only to TCP
                        .overrideAuthority("localhost") // Go servers reject a path as the authority
                        .usePlaintext()
                        .build();
    }

    private KeyManagementServiceBlockingStub stub() {
        channel.resetConnectBackoff(); // the plugin may have restarted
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

    /** Decrypts the seed that the plugin encrypted for a value. */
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
