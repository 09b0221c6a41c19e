package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.MultiNodeContract;
import dev.kaptan.runtime.NodeUnderTest;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsContainerd
class CriMultiNodeIT extends MultiNodeContract {

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.of(context);

    @Override
    protected NodeUnderTest node() {
        return containerd.node("a");
    }

    @Override
    protected NodeUnderTest neighbour() {
        return containerd.node("b");
    }
}
