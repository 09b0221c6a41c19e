package dev.kaptan.gateway.kms;

import com.google.protobuf.ByteString;

import dev.kaptan.kms.api.KeyManagementServiceGrpc.KeyManagementServiceImplBase;
import dev.kaptan.kms.api.Kms.DecryptRequest;
import dev.kaptan.kms.api.Kms.DecryptResponse;
import dev.kaptan.kms.api.Kms.EncryptRequest;
import dev.kaptan.kms.api.Kms.EncryptResponse;
import dev.kaptan.kms.api.Kms.StatusRequest;
import dev.kaptan.kms.api.Kms.StatusResponse;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A fake KMS plugin that keeps its keys in memory. */
final class FakeKmsPlugin extends KeyManagementServiceImplBase implements AutoCloseable {

    private static final String NOTE = "note.kms.example";

    private final Path socket;
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Map<String, KmsDataCipher> keys = new ConcurrentHashMap<>();
    private final Server server;
    final AtomicInteger decrypted = new AtomicInteger();
    volatile String health = "ok";

    /** Whether to simulate throttling. */
    volatile boolean throttles;

    private volatile String key = "";

    FakeKmsPlugin(Path socket) throws IOException {
        this.socket = socket;
        newKey("key-1");
        server =
                NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .bossEventLoopGroup(loop)
                        .workerEventLoopGroup(loop)
                        .channelType(NioServerDomainSocketChannel.class)
                        .addService(this)
                        .build()
                        .start();
    }

    /** Rotates to a new key. */
    void newKey(String name) {
        byte[] secret = new byte[KmsDataCipher.SEED];
        secret[0] = (byte) name.hashCode();
        keys.put(name, KmsDataCipher.of(secret));
        key = name;
    }

    void lose(String name) {
        keys.remove(name);
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
        response.onNext(
                StatusResponse.newBuilder()
                        .setVersion("v2")
                        .setHealthz(health)
                        .setKeyId(key)
                        .build());
        response.onCompleted();
    }

    @Override
    public void encrypt(EncryptRequest request, StreamObserver<EncryptResponse> response) {
        try {
            byte[] plain = request.getPlaintext().toByteArray();
            byte[] sealed =
                    keys.get(key).seal(plain, new byte[0], new java.security.SecureRandom());
            response.onNext(
                    EncryptResponse.newBuilder()
                            .setCiphertext(ByteString.copyFrom(sealed))
                            .setKeyId(key)
                            .putAnnotations(NOTE, ByteString.copyFromUtf8(key))
                            .build());
            response.onCompleted();
        } catch (GeneralSecurityException e) {
            response.onError(e);
        }
    }

    /** Go plugins return UNKNOWN for every failure. */
    @Override
    public void decrypt(DecryptRequest request, StreamObserver<DecryptResponse> response) {
        decrypted.incrementAndGet();
        KmsDataCipher cipher = keys.get(request.getKeyId());
        String note = request.getAnnotationsOrDefault(NOTE, ByteString.EMPTY).toStringUtf8();
        if (throttles
                || cipher == null
                || !health.equals("ok")
                || !note.equals(request.getKeyId())) {
            response.onError(Status.UNKNOWN.withDescription("no such key").asException());
            return;
        }
        try {
            byte[] plain = cipher.open(request.getCiphertext().toByteArray(), new byte[0]);
            response.onNext(
                    DecryptResponse.newBuilder().setPlaintext(ByteString.copyFrom(plain)).build());
            response.onCompleted();
        } catch (GeneralSecurityException e) {
            response.onError(e);
        }
    }

    @Override
    public void close() throws IOException {
        server.shutdownNow();
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        Files.deleteIfExists(socket);
    }
}
