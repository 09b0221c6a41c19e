package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.PreparedDevice;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.dra.api.DRAPluginGrpc;
import dev.kaptan.dra.api.DRAPluginGrpc.DRAPluginBlockingStub;
import dev.kaptan.dra.api.Dra.Claim;
import dev.kaptan.dra.api.Dra.NodePrepareResourceResponse;
import dev.kaptan.dra.api.Dra.NodePrepareResourcesRequest;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourceResponse;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourcesRequest;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * A DRA driver that is registered on this node.
 *
 * @param service the name of its gRPC service; all versions use the same messages
 * @param timeout the timeout for each call
 */
record RegisteredDraPlugin(
        String name, Path socket, String service, PluginSocketClient sockets, Duration timeout)
        implements DraPluginClient {

    @Override
    public List<PreparedDevice> prepare(ClaimInfo info) throws IOException {
        var request = NodePrepareResourcesRequest.newBuilder().addClaims(claim(info)).build();
        var response = call("NodePrepareResources", stub -> stub.nodePrepareResources(request));
        var result = response.getClaimsMap().get(info.uid());
        return requireSuccess(
                        "NodePrepareResources", info, result, NodePrepareResourceResponse::getError)
                .getDevicesList()
                .stream()
                .map(device ->
                        new PreparedDevice(
                                List.copyOf(device.getRequestNamesList()),
                                List.copyOf(device.getCdiDeviceIdsList()),
                                device.getPoolName(),
                                device.getDeviceName()))
                .toList();
    }

    @Override
    public void unprepare(ClaimInfo info) throws IOException {
        var request = NodeUnprepareResourcesRequest.newBuilder().addClaims(claim(info)).build();
        var response = call("NodeUnprepareResources", stub -> stub.nodeUnprepareResources(request));
        var result = response.getClaimsMap().get(info.uid());
        var undone =
                requireSuccess(
                        "NodeUnprepareResources",
                        info,
                        result,
                        NodeUnprepareResourceResponse::getError);
    }

    private static Claim claim(ClaimInfo info) {
        return Claim.newBuilder()
                .setNamespace(info.namespace())
                .setName(info.name())
                .setUid(info.uid())
                .build();
    }

    private <T> T call(String method, Function<DRAPluginBlockingStub, T> call) throws IOException {
        try {
            return sockets.call(socket, timeout, this::stub, call);
        } catch (PluginDriverException rejected) {
            throw PluginDriverException.of(method + ": " + rejected.getMessage());
        }
    }

    private DRAPluginBlockingStub stub(Channel channel) {
        return DRAPluginGrpc.newBlockingStub(
                ClientInterceptors.intercept(channel, new GrpcServiceNameRewriter(service)));
    }

    private static <T> T requireSuccess(
            String method, ClaimInfo info, @Nullable T result, Function<T, String> error)
            throws PluginDriverException {
        if (result == null) {
            throw PluginDriverException.of(method + " skipped 1 ResourceClaims");
        }
        if (!error.apply(result).isEmpty()) {
            throw PluginDriverException.of(
                    "%s failed for ResourceClaim %s: %s"
                            .formatted(method, info.name(), error.apply(result)));
        }
        return result;
    }
}
