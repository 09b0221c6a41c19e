package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.NetworkConfig;
import dev.kaptan.cri.api.Cri.UpdateRuntimeConfigRequest;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.address.PodCidrs;

/** Passes the node's Pod CIDR to the engine with UpdateRuntimeConfig. */
final class CriPodCidrUpdater {

    private final CriClient criClient;

    CriPodCidrUpdater(CriClient criClient) {
        this.criClient = criClient;
    }

    void updatePodCidr(PodCidrs podCidr) {
        var config =
                dev.kaptan.cri.api.Cri.RuntimeConfig.newBuilder()
                        .setNetworkConfig(
                                NetworkConfig.newBuilder().setPodCidr(podCidr.toString()));
        var request = UpdateRuntimeConfigRequest.newBuilder().setRuntimeConfig(config).build();
        criClient.runtime(Kind.NETWORK, cri -> cri.updateRuntimeConfig(request));
    }
}
