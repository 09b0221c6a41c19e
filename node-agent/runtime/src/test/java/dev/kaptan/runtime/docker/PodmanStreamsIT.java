package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.StreamsContract;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsNewestEngines
@Tag("nightly")
class PodmanStreamsIT extends StreamsContract {

    private static TestDockerEngine podman;

    @RegisterExtension
    static final BeforeAllCallback START = context -> podman = TestDockerEngine.podman(context);

    @Override
    protected NodeUnderTest node() {
        return podman.node();
    }

    /** Its API has no option for that. */
    @Override
    protected boolean keepsInputOpen() {
        return false;
    }
}
