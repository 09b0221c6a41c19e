package dev.kaptan.runtime.cri;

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
class Containerd2RuntimeIT extends ContainerRuntimeContract {

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.newest(context);

    @Override
    protected ContainerRuntime open() {
        return containerd.node("a").open();
    }

    @Override
    protected void discard(ContainerRuntime runtime) {
        runtime.close();
        containerd.node("a").close();
    }

    @Override
    protected String podCidr() {
        return containerd.node("a").podCidr();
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
