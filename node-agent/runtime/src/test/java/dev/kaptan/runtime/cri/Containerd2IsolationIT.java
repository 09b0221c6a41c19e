package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.IsolationContract;
import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.TestSpecs;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

@NeedsNewestEngines
@Tag("nightly")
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

    @Test
    void supportsStrictGroupsAndReportsTheUser() {
        assertThat(runtime.info().features()).contains(RuntimeFeature.SUPPLEMENTAL_GROUPS_POLICY);
        var security =
                new SecurityContext(
                        1234L,
                        2345L,
                        List.of(77L),
                        false,
                        false,
                        List.of(),
                        List.of(),
                        false,
                        null,
                        null,
                        null,
                        false,
                        true);
        String id = running(TestSpecs.with(forever(), security));
        assertThat(runtime.container(id).user())
                .isEqualTo(new Container.User(1234, 2345, List.of(77L, 2345L)));
    }
}
