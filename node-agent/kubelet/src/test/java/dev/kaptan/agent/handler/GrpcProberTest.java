package dev.kaptan.agent.handler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Int32Value;
import com.google.protobuf.StringValue;

import io.fabric8.kubernetes.api.model.GRPCActionBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;

/**
 * Tests against a real gRPC server whose method is declared as in the health checking
 * specification.
 */
@Timeout(60)
class GrpcProberTest {

    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

    private Server server;

    private static int status(String service) {
        return switch (service) {
            case "" -> 1;
            case "draining" -> 2;
            case "slow" -> -1;
            default ->
                    throw new StatusRuntimeException(
                            Status.NOT_FOUND.withDescription("unknown service"));
        };
    }

    private static ServerServiceDefinition health() {
        var check =
                MethodDescriptor.<StringValue, Int32Value>newBuilder()
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName("grpc.health.v1.Health/Check")
                        .setRequestMarshaller(
                                ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                        .setResponseMarshaller(
                                ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
                        .build();
        return ServerServiceDefinition.builder("grpc.health.v1.Health")
                .addMethod(
                        check,
                        ServerCalls.asyncUnaryCall((request, responses) -> {
                            try {
                                int status = status(request.getValue());
                                if (status >= 0) {
                                    responses.onNext(Int32Value.of(status));
                                    responses.onCompleted();
                                }
                            } catch (StatusRuntimeException rejection) {
                                responses.onError(rejection);
                            }
                        }))
                .build();
    }

    @BeforeEach
    void listen() throws IOException {
        server = start(health());
    }

    private static Server start(ServerServiceDefinition... services) throws IOException {
        var builder =
                NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        for (var service : services) {
            builder.addService(service);
        }
        return builder.build().start();
    }

    @AfterEach
    void close() {
        server.shutdownNow();
    }

    private static ProbeOrHookResult probe(int port, String service, Duration timeout) {
        var action = new GRPCActionBuilder().withPort(port).withService(service).build();
        return GrpcProber.run(action, "127.0.0.1", "kube-probe/1.37", timeout);
    }

    @Test
    void reportsTheServingStatus() {
        assertThat(probe(server.getPort(), null, LONG_TIMEOUT))
                .isEqualTo(ProbeOrHookResult.success("service healthy"));
        assertThat(probe(server.getPort(), "draining", LONG_TIMEOUT))
                .isEqualTo(
                        ProbeOrHookResult.failure(
                                "service unhealthy (responded with \"NOT_SERVING\")"));
        assertThat(probe(server.getPort(), "other", LONG_TIMEOUT))
                .isEqualTo(
                        ProbeOrHookResult.failure(
                                "error: health rpc probe failed: rpc error: code = NotFound"
                                        + " desc = unknown service"));
    }

    @Test
    void reportsServersThatLackTheHealthProtocol() throws IOException {
        var other = start();
        try {
            assertThat(probe(other.getPort(), null, LONG_TIMEOUT).message())
                    .startsWith(
                            "error: this server does not implement the grpc health protocol"
                                    + " (grpc.health.v1.Health): ");
        } finally {
            other.shutdownNow();
        }
    }

    @Test
    void failsAfterTheTimeout() throws IOException {
        assertThat(probe(server.getPort(), null, LONG_TIMEOUT).success())
                .as("has its classes")
                .isTrue();
        assertThat(probe(server.getPort(), "slow", Duration.ofSeconds(3)).message())
                .isEqualTo("timeout: health rpc did not complete within 3s");
        int closed;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
        }
        assertThat(probe(closed, null, Duration.ofSeconds(1)).message())
                .isEqualTo(
                        "timeout: failed to connect service \"127.0.0.1:%d\" within 1s: context deadline exceeded"
                                .formatted(closed));
    }
}
