package dev.kaptan.agent.handler;

import com.google.protobuf.Int32Value;
import com.google.protobuf.StringValue;

import dev.kaptan.helpers.time.GoDuration;

import io.fabric8.kubernetes.api.model.GRPCAction;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Probes a server with the gRPC health checking protocol. The result messages match upstream's. */
final class GrpcProber {

    private static final int SERVING = 1;

    /**
     * The Health/Check method. Its request and response have one field each, so protobuf's wrapper
     * types can replace generated classes.
     */
    private static final MethodDescriptor<StringValue, Int32Value> CHECK =
            MethodDescriptor.<StringValue, Int32Value>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("grpc.health.v1.Health/Check")
                    .setRequestMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
                    .build();

    private GrpcProber() {}

    static ProbeOrHookResult run(
            GRPCAction action, String host, String userAgent, Duration timeout) {
        var address = new InetSocketAddress(host, action.getPort());
        var channel =
                NettyChannelBuilder.forAddress(address)
                        .usePlaintext()
                        .userAgent(userAgent)
                        .proxyDetector(server -> null)
                        .build();
        try {
            var service = action.getService() == null ? "" : action.getService();
            var options =
                    CallOptions.DEFAULT
                            .withWaitForReady()
                            .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
            var response =
                    ClientCalls.blockingUnaryCall(channel, CHECK, options, StringValue.of(service));
            return response.getValue() == SERVING
                    ? ProbeOrHookResult.success("service healthy")
                    : ProbeOrHookResult.failure(
                            "service unhealthy (responded with \"%s\")"
                                    .formatted(name(response.getValue())));
        } catch (StatusRuntimeException failure) {
            return ProbeOrHookResult.failure(
                    message(failure.getStatus(), channel, host + ":" + action.getPort(), timeout));
        } finally {
            channel.shutdownNow();
        }
    }

    private static String name(int status) {
        return switch (status) {
            case 0 -> "UNKNOWN";
            case 2 -> "NOT_SERVING";
            case 3 -> "SERVICE_UNKNOWN";
            default -> String.valueOf(status);
        };
    }

    private static String message(
            Status status, ManagedChannel channel, String address, Duration timeout) {
        var within = GoDuration.format(timeout);
        return switch (status.getCode()) {
            case UNIMPLEMENTED ->
                    "error: this server does not implement the grpc health protocol"
                            + " (grpc.health.v1.Health): "
                            + status.getDescription();
            case DEADLINE_EXCEEDED ->
                    channel.getState(false) == ConnectivityState.READY
                            ? "timeout: health rpc did not complete within " + within
                            : "timeout: failed to connect service \"%s\" within %s: context deadline exceeded"
                                    .formatted(address, within);
            default ->
                    "error: health rpc probe failed: rpc error: code = %s desc = %s"
                            .formatted(
                                    GrpcErrorFormatter.codeName(status), status.getDescription());
        };
    }
}
