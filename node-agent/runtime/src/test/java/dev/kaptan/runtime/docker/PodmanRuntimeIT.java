package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeContract;
import dev.kaptan.runtime.NeedsNewestEngines;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsNewestEngines
@Tag("nightly")
class PodmanRuntimeIT extends ContainerRuntimeContract {

    private static TestDockerEngine podman;

    @RegisterExtension
    static final BeforeAllCallback START = context -> podman = TestDockerEngine.podman(context);

    private DockerTestNode node;

    @Override
    protected ContainerRuntime open() {
        node = podman.node();
        return node.open();
    }

    @Override
    protected void discard(ContainerRuntime runtime) {
        runtime.close();
        node.close();
    }

    @Override
    protected String podCidr() {
        return node.podCidr();
    }
}
