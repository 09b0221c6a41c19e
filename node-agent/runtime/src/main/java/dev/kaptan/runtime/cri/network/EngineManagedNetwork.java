package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.address.PodCidrs;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The network that the engine's administrator has configured; the engine only receives the node's
 * Pod CIDR.
 */
public final class EngineManagedNetwork implements CniNetwork {

    private final Consumer<PodCidrs> updateEngine;
    private final AtomicReference<Object> lastSent = new AtomicReference<>(new Object());

    /**
     * Creates the network.
     *
     * @param updateEngine passes the Pod CIDR to the engine, which may use it in a CNI
     *     configuration template
     */
    public EngineManagedNetwork(Consumer<PodCidrs> updateEngine) {
        this.updateEngine = updateEngine;
    }

    @Override
    public void setPodCidr(PodCidrs podCidr) {
        if (!podCidr.equals(lastSent.get())) {
            updateEngine.accept(podCidr);
            lastSent.set(podCidr);
        }
    }

    @Override
    public void prepare(SandboxSpec spec) {
        // Nothing to prepare: the engine reports a missing network configuration itself.
    }

    @Override
    public boolean isCurrent(String address) {
        return true;
    }
}
