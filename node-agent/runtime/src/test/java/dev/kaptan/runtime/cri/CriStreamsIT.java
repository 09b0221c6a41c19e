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
     * containerd 1.6.20 closes the pipe at the end of a container, on a busy machine before it has
     * read all of it: "file already closed" (moby/moby#45689).
     */
    @Override
    protected boolean keepsAllOutput() {
        return false;
    }

    /** containerd ends the connection a second after its client's half, and passes no end on. */
    @Override
    protected boolean passesHalfClose() {
        return false;
    }
}
