package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.NetworkConfig;
import dev.kaptan.cri.api.Cri.UpdateRuntimeConfigRequest;
import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.address.Cidr;

/** Tells the engine what only the cluster knows. */
final class RuntimeConfig {

    private final Engine engine;

    RuntimeConfig(Engine engine) {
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
