package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.IsolationContract;
import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NodeUnderTest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsNewestEngines
@Tag("nightly")
class Docker28IsolationIT extends IsolationContract {

    private static TestDockerEngine dockerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> dockerd = TestDockerEngine.docker(context);

    @Override
    protected NodeUnderTest node() {
        return dockerd.node();
    }

    @Override
    protected long hostProcess() {
        return dockerd.pid();
    }
}
