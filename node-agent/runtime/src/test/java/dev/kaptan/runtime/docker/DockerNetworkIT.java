package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.Network;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestServers;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tests the network of nodes that share a Docker engine. */
@Tag("nightly")
class DockerNetworkIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private DockerTestNode node;
    private DockerRuntime runtime;

    @BeforeEach
    void open() {
        node = DockerTestNode.create();
        runtime = node.open();
    }

    @AfterEach
    void close() {
        if (node != null) {
            runtime.close();
            node.close();
        }
    }

    @Test
    void reusesAddressesOnlyAfterTheirSandboxesAreGone() {
        runtime.updatePodCidr(List.of(node.podCidr(0).replace("/24", "/29")));
        List<String> ids = new ArrayList<>();
        Set<String> addresses = new HashSet<>();
        for (int i = 0; i < 5; i++) {
            ids.add(runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("full-" + i), 0)));
        }
        runtime.sandboxes().forEach(sandbox -> addresses.add(sandbox.ip()));
        var oneMore = SandboxSpec.plain(TestSpecs.pod("one-more"), 0);
        assertThatThrownBy(() -> runtime.runSandbox(oneMore))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageStartingWith("no free pod address is left in ");
        runtime.stopSandbox(ids.get(2));
        runtime.runSandbox(oneMore);
        assertThat(runtime.sandboxes().stream().map(Sandbox::ip).filter(addresses::contains))
                .doesNotHaveDuplicates()
                .hasSize(5);
        new ContainerRemover(node.engine).remove(ids.get(0));
        runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("last"), 0));
    }

    @Test
    void skipsAddressesOfOtherContainersOnTheNetwork() {
        runtime.updatePodCidr(List.of(node.podCidr(0)));
        runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("mine"), 0));
        try (var anonymous =
                DockerRuntime.of(node.settings(node.name() + "-b", DockerTestNode.DOCKER_HOST))) {
            anonymous.updatePodCidr(List.of(node.podCidr(0)));
            for (int i = 0; i < 3; i++) {
                anonymous.runSandbox(SandboxSpec.plain(TestSpecs.pod("stranger-" + i), 0));
            }
            runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("mine-too"), 0));
            List<Sandbox> all = new ArrayList<>(anonymous.sandboxes());
            all.addAll(runtime.sandboxes());
            assertThat(all).extracting(Sandbox::ip).doesNotHaveDuplicates().hasSize(5);
        }
    }

    @Test
    void removesTheNetworkOnceNoContainerUsesIt() {
        runtime.updatePodCidr(List.of(node.podCidr(0)));
        String sandbox = runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("last"), 0));
        runtime.removeNetwork();
        assertThat(networks()).hasSize(1);
        runtime.stopSandbox(sandbox);
        runtime.removeNetwork();
        assertThat(networks()).isEmpty();
        runtime.removeNetwork();
        runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("next"), 0));
    }

    @Test
    void keepsANetworkThatItDidNotCreate() {
        createNetwork(node.name(), node.clusterCidr());
        runtime.removeNetwork();
        assertThat(networks()).hasSize(1);
    }

    private List<Network> networks() {
        return node.engine.commands().listNetworksCmd().withNameFilter(node.name()).exec();
    }

    @Test
    void rejectsANetworkWithOtherSettings() {
        createNetwork(node.name(), node.clusterCidr().replace("/20", "/21"));
        runtime.updatePodCidr(List.of(node.podCidr(0)));
        assertNetworkFailure("exists with driver bridge and subnet");
    }

    @Test
    void reportsThatItsSubnetBelongsToAnotherNetwork() {
        createNetwork(node.name() + "-other", node.clusterCidr());
        runtime.updatePodCidr(List.of(node.podCidr(0)));
        assertNetworkFailure("another network may have these addresses");
    }

    @Test
    void rejectsAPodCidrOutsideTheNetwork() {
        assertThatThrownBy(() -> runtime.updatePodCidr(List.of("192.0.2.0/24")))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("is not a part of " + node.clusterCidr());
    }

    @Test
    void usesTheDefaultBridgeOfADedicatedEngine() throws InterruptedException {
        var bridge = node.engine.commands().inspectNetworkCmd().withNetworkId("bridge").exec();
        try (var own = DockerRuntime.of(node.onOwnBridge())) {
            own.updatePodCidr(List.of("192.0.2.0/24"));
            var spec = SandboxSpec.plain(TestSpecs.pod("own"), 0);
            assertThatThrownBy(() -> own.runSandbox(spec))
                    .isInstanceOf(ContainerRuntimeException.class)
                    .hasMessageContaining("start the engine with --bip=192.0.2.1/24");
            own.updatePodCidr(List.of(bridge.getIpam().getConfig().getFirst().getSubnet()));
            TestServers.start(own, spec, TestServers.WEB);
            String address = own.sandboxes().getFirst().ip();
            Polling.await("host reaches pod", TIMEOUT)
                    .until(() -> TestServers.connects(address, 8080));
            own.stopSandbox(own.sandboxes().getFirst().id());
            assertThat(own.sandboxes().getFirst().ip()).isNull();
        }
    }

    private void createNetwork(String name, String subnet) {
        node.engine
                .commands()
                .createNetworkCmd()
                .withName(name)
                .withIpam(
                        new Network.Ipam().withConfig(new Network.Ipam.Config().withSubnet(subnet)))
                .exec();
    }

    private void assertNetworkFailure(String message) {
        var spec = SandboxSpec.plain(TestSpecs.pod("unlucky"), 0);
        assertThatThrownBy(() -> runtime.runSandbox(spec))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.NETWORK))
                .hasMessageContaining(message);
        assertThat(runtime.sandboxes()).isEmpty();
    }
}
