package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.state.node.TestStateNode;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Sends malformed requests. The member must reject them and keep serving other clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BadInputTest {

    private static final int IDLE_WATCHES = 10_000;

    private TestStateNode node;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        node = TestStateNode.start(directory);
    }

    @AfterAll
    void stop() throws Exception {
        node.close();
    }

    @AfterEach
    void assertStoreStillServes() {
        var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("on")).build();
        var put = KVGrpc.newBlockingStub(node.channel()).put(request);
        assertThat(put.getHeader().getRevision()).isPositive();
    }

    @Test
    void closesANonHttp2Connection() throws Exception {
        var noise = new byte[4096];
        new SplittableRandom(7).nextBytes(noise);
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.node().port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(noise);
            assertThat(isClosedByPeer(socket.getInputStream())).isTrue();
        }
    }

    @Test
    void rejectsAnUnparsableMessage() {
        var put =
                MethodDescriptor.<byte[], byte[]>newBuilder(
                                new RawBytesMarshaller(), new RawBytesMarshaller())
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName("etcdserverpb.KV/Put")
                        .build();
        byte[] lengthBeyondTheEnd = {0x0a, 0x7f, 'x'};
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() ->
                        ClientCalls.blockingUnaryCall(
                                node.channel(), put, CallOptions.DEFAULT, lengthBeyondTheEnd))
                .extracting(e -> e.getStatus().getCode())
                .isIn(Status.Code.INTERNAL, Status.Code.UNKNOWN, Status.Code.CANCELLED);
    }

    @Test
    void tenThousandIdleWatchesOfOneStreamDelayNoOtherClient() throws Exception {
        var client = new WatchClient(node.channel());
        for (int i = 0; i < IDLE_WATCHES; i++) {
            var key = ByteString.copyFromUtf8("idle/" + i);
            client.send(
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key)));
        }
        for (int i = 0; i < IDLE_WATCHES; i++) {
            assertThat(client.next().getCreated()).isTrue();
        }
        var last = ByteString.copyFromUtf8("idle/" + (IDLE_WATCHES - 1));
        KVGrpc.newBlockingStub(node.channel()).put(PutRequest.newBuilder().setKey(last).build());
        assertThat(client.events(1)).hasSize(1);
        client.cancel();
    }

    /** Returns whether the server closes the connection instead of waiting for more input. */
    private static boolean isClosedByPeer(InputStream in) throws IOException {
        try {
            while (in.read() >= 0) {
                // Discard anything sent before the close.
            }
            return true;
        } catch (java.net.SocketException reset) {
            return true;
        }
    }

    private static final class RawBytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
