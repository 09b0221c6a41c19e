package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeContract;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsContainerd
class CriRuntimeIT extends ContainerRuntimeContract {

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.of(context);

    @Override
    protected ContainerRuntime open() {
        return containerd.node("a").open();
    }

    @Override
    protected void discard(ContainerRuntime runtime) {
        runtime.close();
        containerd.node("a").close();
    }

    @Override
    protected String podCidr() {
        return containerd.node("a").podCidr();
    }
}
