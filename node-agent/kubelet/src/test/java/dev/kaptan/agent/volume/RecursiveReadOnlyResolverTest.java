package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.RuntimeHandler;
import dev.kaptan.runtime.RuntimeInfo;

import io.fabric8.kubernetes.api.model.VolumeMountBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

/** Tests that a Pod that requires recursive read-only mounts gets them or an error (KEP-3857). */
class RecursiveReadOnlyResolverTest {
    private static final RuntimeInfo ENGINE =
            new RuntimeInfo(
                    "docker",
                    "25",
                    "1.44",
                    "Debian",
                    "6.1",
                    "linux",
                    "amd64",
                    1,
                    1,
                    Set.of(),
                    List.of(
                            new RuntimeHandler("", true, false),
                            new RuntimeHandler("runsc", false, false)));

    private static boolean resolve(
            String runtimeClass, boolean readOnly, String propagation, String mode) {
        var pod = TestPods.pod("Always", TestPods.container("app"));
        pod.getSpec().setRuntimeClassName(runtimeClass);
        var mount =
                new VolumeMountBuilder()
                        .withName("v")
                        .withReadOnly(readOnly)
                        .withMountPropagation(propagation)
                        .withRecursiveReadOnly(mode)
                        .build();
        return new RecursiveReadOnlyResolver(() -> ENGINE, name -> "runsc").of(pod, mount);
    }

    @Test
    void appliesTheModeIfTheRuntimeSupportsIt() {
        assertThat(resolve(null, true, null, null)).isFalse();
        assertThat(resolve(null, true, null, "Disabled")).isFalse();
        assertThat(resolve(null, true, null, "IfPossible")).isTrue();
        assertThat(resolve(null, true, "None", "Enabled")).isTrue();
        assertThat(resolve("gvisor", true, null, "IfPossible")).isFalse();
    }

    @Test
    void rejectsUnsupportedCombinations() {
        var words =
                "failed to resolve recursive read-only mode: volume \"v\" requested recursive"
                        + " read-only mode, but it is not ";
        assertThatThrownBy(() -> resolve("gvisor", true, null, "Enabled"))
                .hasMessage(words + "supported by the runtime");
        assertThatThrownBy(() -> resolve(null, false, null, "Enabled"))
                .hasMessage(words + "read-only");
        assertThatThrownBy(() -> resolve(null, true, "HostToContainer", "IfPossible"))
                .hasMessage(words + "compatible with propagation \"HostToContainer\"");
    }
}
