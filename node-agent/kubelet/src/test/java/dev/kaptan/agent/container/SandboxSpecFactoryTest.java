package dev.kaptan.agent.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** Tests that a Pod that requests isolation from its node never falls back to another runtime. */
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
                    null,
                    "cluster.local");

    private static Pod of(String runtimeClass) {
        var pod = TestPods.pod("Always", TestPods.container("app"));
        pod.getSpec().setRuntimeClassName(runtimeClass);
        return pod;
    }

    @Test
    void usesTheHandlerOfTheRuntimeClass() {
        assertThat(specs.of(of("gvisor"), 0).runtimeHandler()).isEqualTo("runsc");
        assertThat(specs.of(of(null), 0).runtimeHandler()).isNull();
        assertThat(specs.of(of(""), 0).runtimeHandler()).isNull();
    }

    @Test
    void createsNoSandboxForAMissingRuntimeClass() {
        assertThatThrownBy(() -> specs.of(of("kata"), 0))
                .hasMessage("runtimeclass.node.k8s.io \"kata\" not found");
    }

    /** PodSecurity relaxes its checks for such a Pod, as it is isolated. */
    @Test
    void requestsAUserNamespaceOnlyWithoutHostUsers() {
        var pod = of(null);
        assertThat(specs.of(pod, 0).userNamespace()).isFalse();
        pod.getSpec().setHostUsers(true);
        assertThat(specs.of(pod, 0).userNamespace()).isFalse();
        pod.getSpec().setHostUsers(false);
        assertThat(specs.of(pod, 0).userNamespace()).isTrue();
    }

    @Test
    void theHostnameIsFullyQualifiedOnRequestIfItFits() {
        var pod = of(null);
        pod.getMetadata().setNamespace("shop");
        pod.getSpec().setHostname("a");
        pod.getSpec().setSetHostnameAsFQDN(true);
        assertThat(specs.of(pod, 0).hostname()).isEqualTo("a");

        pod.getSpec().setSubdomain("web");
        assertThat(specs.of(pod, 0).hostname()).isEqualTo("a.web.shop.svc.cluster.local");

        pod.getSpec().setHostname("a".repeat(38));
        assertThatThrownBy(() -> specs.of(pod, 0)).hasMessageContaining("65 characters requested");
    }
}
