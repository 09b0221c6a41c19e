package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

@KaptanTest(ipFamily = "dual")
class IpFamilyTest {
    @Test
    void servicesAndNodesHaveARangeOfEachFamily(KubernetesClient client) {
        assertThat(client.nodes().withName("node-1").get().getSpec().getPodCIDRs())
                .containsExactly("10.244.0.0/24", "fd00:10:244::/64");
        assertThat(client.raw("/apis/networking.k8s.io/v1/servicecidrs/kubernetes"))
                .contains("fd00:10:96::/112");
    }

    @Test
    void anUnknownFamilyAndRealContainersAreRefused() {
        assertThatThrownBy(() -> Kaptan.start(KaptanOptions.DEFAULT.withIpFamily("both")))
                .hasMessageContaining("ipv4, ipv6 or dual");
        assertThatThrownBy(() ->
                        Kaptan.start(
                                KaptanOptions.DEFAULT.withIpFamily("dual").withContainers(true)))
                .hasMessageContaining("only IPv4");
    }
}
