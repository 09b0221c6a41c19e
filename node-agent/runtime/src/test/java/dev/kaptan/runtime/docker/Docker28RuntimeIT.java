package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeContract;
import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.RuntimeHandler;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

@NeedsNewestEngines
@Tag("nightly")
class Docker28RuntimeIT extends ContainerRuntimeContract {

    private static TestDockerEngine dockerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> dockerd = TestDockerEngine.docker(context);

    private DockerTestNode node;

    @Override
    protected ContainerRuntime open() {
        node = dockerd.node();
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

    /** Otherwise the isolation contract would only see such mounts rejected. */
    @Test
    void supportsRecursiveReadOnlyMounts() {
        assertThat(runtime.info().handlers())
                .filteredOn(RuntimeHandler::recursiveReadOnlyMounts)
                .extracting(RuntimeHandler::name)
                .contains("", "runc");
    }
}
