package dev.kaptan.agent.container;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.testing.TestPods;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** A Pod that wants to be kept apart from its node never runs with another runtime instead. */
class SandboxSpecFactoryTest {
    private static final Map<String, String> CLASSES = Map.of("gvisor", "runsc");

    private final SandboxSpecFactory specs =
            new SandboxSpecFactory(
                    name -> {
                        if (!CLASSES.containsKey(name)) {
                            throw PodConfigException.notFound("runtimeclass.node.k8s.io", name);
                        }
                        return CLASSES.get(name);
                    },
                    null);

    private static Pod of(String runtimeClass) {
        var pod = TestPods.pod("Always", TestPods.container("app"));
        pod.getSpec().setRuntimeClassName(runtimeClass);
        return pod;
    }

    @Test
    void asksForTheRuntimeThatTheClassNames() {
        assertThat(specs.of(of("gvisor"), 0).runtimeHandler()).isEqualTo("runsc");
        assertThat(specs.of(of(null), 0).runtimeHandler()).isNull();
        assertThat(specs.of(of(""), 0).runtimeHandler()).isNull();
    }

    @Test
    void makesNoSandboxForAClassThatIsNotThere() {
        assertThatThrownBy(() -> specs.of(of("kata"), 0))
                .hasMessage("runtimeclass.node.k8s.io \"kata\" not found");
    }

    /** The kubelet's words. PodSecurity lets such a Pod do more, as it harms no other. */
    @Test
    void makesNoSandboxWithoutTheUserNamespaceThatAPodWants() {
        var pod = of(null);
        pod.getSpec().setHostUsers(true);
        assertThat(specs.of(pod, 0).runtimeHandler()).isNull();
        pod.getSpec().setHostUsers(false);
        assertThatThrownBy(() -> specs.of(pod, 0))
                .hasMessage(
                        "can't set `spec.hostUsers: false`, runtime does not support user"
                                + " namespaces");
        pod.getSpec().setRuntimeClassName("gvisor");
        assertThatThrownBy(() -> specs.of(pod, 0))
                .hasMessage(
                        "can't set `spec.hostUsers: false`, RuntimeClass handler \"runsc\" does not"
                                + " support user namespaces");
    }
}
