package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestCommands;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.testing.VmScripts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

/**
 * Tests an external containerd that uses the systemd cgroup driver. It needs systemd and cgroup v2,
 * so the test starts a VM.
 */
@Tag("nightly")
class CriSystemdDriverIT {

    @Test
    void passesInAVm() {
        VmScripts.run("contract", "cri.CriSystemdDriverIT$InVm");
    }

    static class InVm {

        @Test
        void runsResizesAndMeasuresAContainerInASlice() throws Exception {
            try (var containerd = TestContainerd.create()) {
                var own = containerd.settings("a");
                var external =
                        CriSettings.of("a", own.socket(), "a", own.logDirectory(), own.network());
                containerd.restartWithSystemdDriver();
                try (var node = containerd.node("a");
                        var runtime = CriRuntime.connect(external)) {
                    runtime.updatePodCidr(List.of(node.podCidr()));
                    var pod = TestSpecs.pod("sliced");
                    var spec =
                            TestSpecs.container(
                                    pod, runtime.image(TestSpecs.BUSYBOX), TestCommands.FOREVER);
                    String id =
                            runtime.createContainer(
                                    runtime.runSandbox(SandboxSpec.plain(pod, 0)), spec);
                    runtime.startContainer(id);
                    runtime.updateResources(
                            id, new ContainerResources(512, 50_000, 100_000, 64 << 20, 300));

                    var scope =
                            Path.of(
                                    "/sys/fs/cgroup/kubepods.slice/cri-containerd-"
                                            + id
                                            + ".scope");
                    assertThat(scope.resolve("memory.max")).hasContent(String.valueOf(64 << 20));
                    assertThat(scope.resolve("cpu.max")).hasContent("50000 100000");
                    assertThat(scope.resolve("memory.oom.group")).hasContent("1");
                    assertThat(runtime.details(id)).isNotNull();
                }
            }
        }
    }
}
