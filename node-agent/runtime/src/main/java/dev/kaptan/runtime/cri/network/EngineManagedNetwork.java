package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.address.Cidr;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The network that the engine's owner configured; the engine is only told the node's range. */
public final class EngineManagedNetwork implements CniNetwork {

    private final Consumer<Cidr> tellEngine;
    private final AtomicReference<Object> told = new AtomicReference<>(new Object());

    /**
     * @param tellEngine of the range, which it may put into a template of its configuration
     */
    public EngineManagedNetwork(Consumer<Cidr> tellEngine) {
        this.tellEngine = tellEngine;
    }

    @Override
    public void useRange(Cidr podCidr) {
        if (!podCidr.equals(told.get())) {
            tellEngine.accept(podCidr);
            told.set(podCidr);
        }
    }

    @Override
    public void prepare(SandboxSpec spec) {
        // the engine says what is missing
    }

    @Override
    public boolean isCurrent(String address) {
        return true;
    }
}
