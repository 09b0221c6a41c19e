package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.IsolationContract;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.TestSpecs;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

@NeedsNewestEngines
@Tag("nightly")
class PodmanIsolationIT extends IsolationContract {

    private static TestDockerEngine podman;

    @RegisterExtension
    static final BeforeAllCallback START = context -> podman = TestDockerEngine.podman(context);

    @Override
    protected NodeUnderTest node() {
        return podman.node();
    }

    @Override
    protected long hostProcess() {
        return podman.pid();
    }

    /** Without AUDIT_WRITE, MKNOD and NET_RAW. */
    @Override
    protected String defaultCapabilities() {
        return "00000000800405fb";
    }

    @Test
    void rejectsAPathThatPodmanWouldSplit(@TempDir Path directory) {
        var mounts = List.of(Mount.readOnly(directory.toString(), "/apples,pears"));

        assertThatThrownBy(() -> running(TestSpecs.with(forever(), mounts)))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("a path with a comma");
    }
}
