package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.NetworkConfig;
import dev.kaptan.cri.api.Cri.UpdateRuntimeConfigRequest;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.address.Cidr;

/** Tells the engine what only the cluster knows. */
final class RuntimeConfigUpdater {

    private final CriClient engine;

    RuntimeConfigUpdater(CriClient engine) {
        this.engine = engine;
    }

    void tell(Cidr podCidr) {
        var config =
                dev.kaptan.cri.api.Cri.RuntimeConfig.newBuilder()
                        .setNetworkConfig(
                                NetworkConfig.newBuilder().setPodCidr(podCidr.toString()));
        var asked = UpdateRuntimeConfigRequest.newBuilder().setRuntimeConfig(config).build();
        engine.runtime(Kind.NETWORK, cri -> cri.updateRuntimeConfig(asked));
    }
}
