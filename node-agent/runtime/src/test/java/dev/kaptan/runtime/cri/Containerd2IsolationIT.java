package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.IsolationContract;
import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NodeUnderTest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;

@NeedsNewestEngines
@Tag("robustness")
class Containerd2IsolationIT extends IsolationContract {

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.newest(context);

    @Override
    protected boolean killsWholeContainers() {
        return Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers"));
    }

    @Override
    protected NodeUnderTest node() {
        return containerd.node("a");
    }
}
