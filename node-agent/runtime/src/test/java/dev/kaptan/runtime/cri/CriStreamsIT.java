package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.StreamsContract;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsContainerd
class CriStreamsIT extends StreamsContract {

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.of(context);

    @Override
    protected NodeUnderTest node() {
        return containerd.node("a");
    }

    /**
     * containerd 1.6.20 closes the pipe when a container exits, on a busy host before reading all
     * of it: "file already closed" (moby/moby#45689).
     */
    @Override
    protected boolean keepsAllOutput() {
        return false;
    }

    /**
     * containerd closes the connection a second after the client's half-close, and does not forward
     * it.
     */
    @Override
    protected boolean passesHalfClose() {
        return false;
    }
}
