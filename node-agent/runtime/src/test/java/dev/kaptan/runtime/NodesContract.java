package dev.kaptan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** Two nodes on one engine, and their network. */
public abstract class NodesContract {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private NodeUnderTest node;
    private NodeUnderTest neighbour;
    private ContainerRuntime runtime;

    protected abstract NodeUnderTest node();

    /** Another on the same engine. */
    protected abstract NodeUnderTest neighbour();

    @BeforeEach
    final void open() {
        node = node();
        neighbour = neighbour();
        runtime = node.open();
    }

    @AfterEach
    final void close() {
        if (runtime != null) {
            runtime.close();
            neighbour.close();
            node.close();
        }
    }

    @Test
    void letsTheHostAndOtherPodsReachAPodByItsAddress() throws InterruptedException {
        runtime.updatePodCidr(node.podCidr());
        try (var other = neighbour.open()) {
            other.updatePodCidr(neighbour.podCidr());
            Servers.start(runtime, SandboxSpec.plain(Specs.pod("web"), 0), Servers.WEB);
            String address = runtime.sandboxes().getFirst().ip();
            Eventually.within(PATIENCE, "host reaches pod", () -> Servers.connects(address, 8080));
            String client =
                    Servers.start(
                            other, SandboxSpec.plain(Specs.pod("client"), 0), Programs.FOREVER);
            var fetch = List.of("wget", "-q", "-O", "-", "http://" + address + ":8080/passwd");
            assertThat(other.exec(client, fetch, PATIENCE).text()).contains("root");
        }
    }

    @Test
    void keepsNodesOnOneEngineApart() {
        runtime.updatePodCidr(node.podCidr());
        try (var other = neighbour.open()) {
            other.updatePodCidr(neighbour.podCidr());
            String id =
                    Servers.start(
                            runtime, SandboxSpec.plain(Specs.pod("mine"), 0), Programs.FOREVER);
            assertThat(other.sandboxes()).isEmpty();
            assertThat(other.containers()).isEmpty();
            assertThat(other.container(id)).isNull();
        }
    }

    @Test
    void adoptsWhatRunsAndItsAddressesAfterARestart() {
        runtime.updatePodCidr(node.podCidr());
        String id =
                Servers.start(runtime, SandboxSpec.plain(Specs.pod("old"), 0), Programs.FOREVER);
        Container before = runtime.container(id);
        Sandbox sandbox = runtime.sandboxes().getFirst();
        runtime.close();
        runtime = node.open();
        runtime.updatePodCidr(node.podCidr());
        assertThat(runtime.containers()).containsExactly(before);
        assertThat(runtime.sandboxes()).containsExactly(sandbox);
        runtime.runSandbox(SandboxSpec.plain(Specs.pod("new"), 0));
        assertThat(runtime.sandboxes()).extracting(Sandbox::ip).doesNotHaveDuplicates().hasSize(2);
    }

    @Test
    void givesDistinctAddressesToSandboxesThatStartTogether() throws Exception {
        runtime.updatePodCidr(node.podCidr());
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<String>> starts = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                var spec = SandboxSpec.plain(Specs.pod("together-" + i), 0);
                starts.add(() -> runtime.runSandbox(spec));
            }
            for (var start : executor.invokeAll(starts)) {
                assertThat(start.get()).isNotBlank();
            }
        }
        assertThat(runtime.sandboxes()).extracting(Sandbox::ip).doesNotHaveDuplicates().hasSize(6);
    }

    @Test
    void publishesPortsOfTheHost() throws Exception {
        runtime.updatePodCidr(node.podCidr());
        int port = Servers.freePort();
        Servers.start(runtime, publishing("ports", port), Servers.WEB);
        Eventually.within(PATIENCE, "host port", () -> Servers.connects("127.0.0.1", port));
        assertThatThrownBy(() -> runtime.runSandbox(publishing("clash", port)))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessageContaining("port is already allocated");
        assertThat(runtime.sandboxes()).hasSize(1);
    }

    private static SandboxSpec publishing(String pod, int port) {
        return new SandboxSpec(
                Specs.pod(pod),
                0,
                null,
                false,
                false,
                false,
                false,
                false,
                List.of(new PortMapping(PortMapping.Protocol.TCP, port, 8080, "127.0.0.1")),
                null,
                Map.of(),
                Map.of());
    }
}
