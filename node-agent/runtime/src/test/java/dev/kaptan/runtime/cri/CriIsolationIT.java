package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.IsolationContract;
import dev.kaptan.runtime.NodeUnderTest;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsContainerd
class CriIsolationIT extends IsolationContract {

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.of(context);

    @Override
    protected NodeUnderTest node() {
        return containerd.node("a");
    }
}
