package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.PreparedDevice;
import dev.kaptan.agent.plugin.DriverException;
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
 * A driver of devices that is registered on this node.
 *
 * @param service the gRPC service that it has; all versions have the same messages
 * @param patience for each call
 */
record RegisteredDraPlugin(
        String name, Path socket, String service, PluginSocketClient sockets, Duration patience)
        implements DraPluginClient {

    @Override
    public List<PreparedDevice> prepare(ClaimInfo note) throws IOException {
        var request = NodePrepareResourcesRequest.newBuilder().addClaims(claim(note)).build();
        var answer = call("NodePrepareResources", stub -> stub.nodePrepareResources(request));
        var result = answer.getClaimsMap().get(note.uid());
        return done("NodePrepareResources", note, result, NodePrepareResourceResponse::getError)
                .getDevicesList()
                .stream()
                .map(device ->
                        new PreparedDevice(
                                List.copyOf(device.getRequestNamesList()),
                                List.copyOf(device.getCdiDeviceIdsList())))
                .toList();
    }

    @Override
    public void unprepare(ClaimInfo note) throws IOException {
        var request = NodeUnprepareResourcesRequest.newBuilder().addClaims(claim(note)).build();
        var answer = call("NodeUnprepareResources", stub -> stub.nodeUnprepareResources(request));
        var result = answer.getClaimsMap().get(note.uid());
        var undone =
                done(
                        "NodeUnprepareResources",
                        note,
                        result,
                        NodeUnprepareResourceResponse::getError);
    }

    private static Claim claim(ClaimInfo note) {
        return Claim.newBuilder()
                .setNamespace(note.namespace())
                .setName(note.name())
                .setUid(note.uid())
                .build();
    }

    private <T> T call(String method, Function<DRAPluginBlockingStub, T> call) throws IOException {
        try {
            return sockets.call(socket, patience, this::stub, call);
        } catch (DriverException refused) {
            throw DriverException.of(method + ": " + refused.getMessage());
        }
    }

    private DRAPluginBlockingStub stub(Channel channel) {
        return DRAPluginGrpc.newBlockingStub(
                ClientInterceptors.intercept(channel, new ServiceNameInterceptor(service)));
    }

    private static <T> T done(
            String method, ClaimInfo note, @Nullable T result, Function<T, String> error)
            throws DriverException {
        if (result == null) {
            throw DriverException.of(method + " skipped 1 ResourceClaims");
        }
        if (!error.apply(result).isEmpty()) {
            throw DriverException.of(
                    "%s failed for ResourceClaim %s: %s"
                            .formatted(method, note.name(), error.apply(result)));
        }
        return result;
    }
}
