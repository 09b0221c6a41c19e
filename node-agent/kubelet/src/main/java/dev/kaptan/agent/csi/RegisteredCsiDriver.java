package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.csi.api.Csi.NodeGetCapabilitiesRequest;
import dev.kaptan.csi.api.Csi.NodeGetInfoResponse;
import dev.kaptan.csi.api.Csi.NodeServiceCapability;
import dev.kaptan.csi.api.Csi.NodeServiceCapability.RPC;
import dev.kaptan.csi.api.NodeGrpc;
import dev.kaptan.csi.api.NodeGrpc.NodeBlockingStub;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A CSI driver that is registered on this node.
 *
 * @param socket the socket of its Node service
 * @param node its NodeGetInfo response
 */
record RegisteredCsiDriver(
        String name, Path socket, NodeGetInfoResponse node, PluginSocketClient sockets) {

    /** The kubelet's timeout for each call. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    <T> T call(Function<NodeBlockingStub, T> call) throws IOException {
        return sockets.call(socket, TIMEOUT, NodeGrpc::newBlockingStub, call);
    }

    /**
     * Queries the driver's capabilities on every call, because the driver may have been upgraded.
     */
    Set<RPC.Type> capabilities() throws IOException {
        var requested = NodeGetCapabilitiesRequest.getDefaultInstance();
        return call(stub -> stub.nodeGetCapabilities(requested)).getCapabilitiesList().stream()
                .filter(NodeServiceCapability::hasRpc)
                .map(capability -> capability.getRpc().getType())
                .collect(Collectors.toSet());
    }
}
