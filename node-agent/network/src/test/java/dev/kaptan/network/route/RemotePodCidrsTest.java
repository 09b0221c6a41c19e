package dev.kaptan.network.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;

class RemotePodCidrsTest {

    private static final String PODS = "10.244.0.0/16";

    private static Node node(String name, String range, String address) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withPodCIDR(range)
                .endSpec()
                .withNewStatus()
                .addNewAddress(name, "Hostname")
                .addNewAddress(address, "InternalIP")
                .endStatus()
                .build();
    }

    @Test
    void routesToTheHostsOfOtherNodes() {
        var nodes =
                List.of(
                        node("node-1", "10.244.0.0/24", "192.0.2.1"),
                        node("second", "10.244.1.0/24", "192.0.2.2"));
        assertThat(RemotePodCidrs.of(nodes, Set.of("node-1"), PODS).addresses())
                .isEqualTo(Map.of("10.244.1.0/24", "192.0.2.2"));
    }

    /** Permission to write a Node must not allow hijacking this host's other traffic. */
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0/0, 192.0.2.2",
        "10.0.0.0/8, 192.0.2.2",
        "10.244.0.0/16, 192.0.2.2",
        "192.168.0.0/24, 192.0.2.2",
        "10.244.1.0/24, 127.0.0.1",
        "10.244.1.0/24, 10.244.0.9",
        "10.244.1.0/24, gateway",
        "10.244.1.0/24 via 1.2.3.4, 192.0.2.2"
    })
    void invalidNodesGetNoRoute(String range, String address) {
        assertThat(RemotePodCidrs.of(List.of(node("odd", range, address)), Set.of(), PODS))
                .isEqualTo(RemotePodCidrs.NONE);
    }
}
