package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.HealthCheckRequest;
import dev.kaptan.etcd.api.HealthCheckResponse;
import dev.kaptan.etcd.api.HealthGrpc;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.state.node.TestStateNode;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Tests gRPC behavior that the shared contract in {@code store-robustness} does not cover. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GrpcApiTest {

    private TestStateNode node;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        node = TestStateNode.start(directory);
    }

    @AfterAll
    void stop() throws Exception {
        node.close();
    }

    @Test
    void rejectsOversizedMessages() {
        var kv = KVGrpc.newBlockingStub(node.channel());
        var large =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("x"))
                        .setValue(ByteString.copyFrom(new byte[3_000_000]))
                        .build();
        assertError(
                () -> kv.put(large),
                Status.Code.RESOURCE_EXHAUSTED,
                "gRPC message exceeds maximum size");
    }

    @Test
    void respondsToHealthChecks() {
        var health = HealthGrpc.newBlockingStub(node.channel());
        var whole = health.check(HealthCheckRequest.getDefaultInstance());
        assertThat(whole.getStatus()).isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
        var kv = HealthCheckRequest.newBuilder().setService("etcdserverpb.KV").build();
        assertThat(health.check(kv).getStatus())
                .isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
        var other = HealthCheckRequest.newBuilder().setService("other").build();
        assertError(() -> health.check(other), Status.Code.NOT_FOUND, "unknown service");
    }

    private static void assertError(ThrowingCallable call, Status.Code code, String text) {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(call)
                .satisfies(e -> {
                    assertThat(e.getStatus().getCode()).isEqualTo(code);
                    assertThat(e.getStatus().getDescription()).startsWith(text);
                });
    }
}
