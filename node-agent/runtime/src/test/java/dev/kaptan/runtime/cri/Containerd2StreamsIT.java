package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.StreamsContract;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsNewestEngines
@Tag("nightly")
class Containerd2StreamsIT extends StreamsContract {

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.newest(context);

    @Override
    protected NodeUnderTest node() {
        return containerd.node("a");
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
