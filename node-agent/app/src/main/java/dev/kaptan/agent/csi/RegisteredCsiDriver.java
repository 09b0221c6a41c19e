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
 * @param socket of its node service
 * @param node what it says of the node
 */
record RegisteredCsiDriver(String name, Path socket, NodeGetInfoResponse node, PluginSocketClient sockets) {

    /** The kubelet's, for each call. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    <T> T call(Function<NodeBlockingStub, T> call) throws IOException {
        return sockets.call(socket, PATIENCE, NodeGrpc::newBlockingStub, call);
    }

    /** Asked each time: a driver may have been replaced by another version of it. */
    Set<RPC.Type> capabilities() throws IOException {
        var asked = NodeGetCapabilitiesRequest.getDefaultInstance();
        return call(stub -> stub.nodeGetCapabilities(asked)).getCapabilitiesList().stream()
                .filter(NodeServiceCapability::hasRpc)
                .map(capability -> capability.getRpc().getType())
                .collect(Collectors.toSet());
    }
}
