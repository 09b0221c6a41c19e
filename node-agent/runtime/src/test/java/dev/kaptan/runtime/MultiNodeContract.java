package dev.kaptan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** Tests two nodes on one engine, and their network. */
public abstract class MultiNodeContract {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private NodeUnderTest node;
    private NodeUnderTest neighbour;
    private ContainerRuntime runtime;

    protected abstract NodeUnderTest node();

    /** Returns another node on the same engine. */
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
        runtime.updatePodCidr(List.of(node.podCidr()));
        try (var other = neighbour.open()) {
            other.updatePodCidr(List.of(neighbour.podCidr()));
            TestServers.start(runtime, SandboxSpec.plain(TestSpecs.pod("web"), 0), TestServers.WEB);
            String address = runtime.sandboxes().getFirst().ip();
            Polling.await("host reaches pod", TIMEOUT)
                    .until(() -> TestServers.connects(address, 8080));
            String client =
                    TestServers.start(
                            other,
                            SandboxSpec.plain(TestSpecs.pod("client"), 0),
                            TestCommands.FOREVER);
            var fetch = List.of("wget", "-q", "-O", "-", "http://" + address + ":8080/passwd");
            assertThat(other.exec(client, fetch, TIMEOUT).text()).contains("root");
        }
    }

    @Test
    void isolatesNodesOnOneEngine() {
        runtime.updatePodCidr(List.of(node.podCidr()));
        try (var other = neighbour.open()) {
            other.updatePodCidr(List.of(neighbour.podCidr()));
            String id =
                    TestServers.start(
                            runtime,
                            SandboxSpec.plain(TestSpecs.pod("mine"), 0),
                            TestCommands.FOREVER);
            assertThat(other.sandboxes()).isEmpty();
            assertThat(other.containers()).isEmpty();
            assertThat(other.container(id)).isNull();
        }
    }

    @Test
    void adoptsRunningSandboxesAndTheirAddressesAfterARestart() {
        runtime.updatePodCidr(List.of(node.podCidr()));
        String id =
                TestServers.start(
                        runtime, SandboxSpec.plain(TestSpecs.pod("old"), 0), TestCommands.FOREVER);
        Container before = runtime.container(id);
        Sandbox sandbox = runtime.sandboxes().getFirst();
        runtime.close();
        runtime = node.open();
        runtime.updatePodCidr(List.of(node.podCidr()));
        assertThat(runtime.containers()).containsExactly(before);
        assertThat(runtime.sandboxes()).containsExactly(sandbox);
        runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("new"), 0));
        assertThat(runtime.sandboxes()).extracting(Sandbox::ip).doesNotHaveDuplicates().hasSize(2);
    }

    @Test
    void givesDistinctAddressesToSandboxesThatStartTogether() throws Exception {
        runtime.updatePodCidr(List.of(node.podCidr()));
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<String>> starts = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                var spec = SandboxSpec.plain(TestSpecs.pod("together-" + i), 0);
                starts.add(() -> runtime.runSandbox(spec));
            }
            for (var start : executor.invokeAll(starts)) {
                assertThat(start.get()).isNotBlank();
            }
        }
        assertThat(runtime.sandboxes()).extracting(Sandbox::ip).doesNotHaveDuplicates().hasSize(6);
    }

    @Test
    void publishesHostPorts() throws Exception {
        runtime.updatePodCidr(List.of(node.podCidr()));
        int port = FreePort.any();
        TestServers.start(runtime, publishing("ports", port), TestServers.WEB);
        Polling.await("host port", TIMEOUT).until(() -> TestServers.connects("127.0.0.1", port));
        assertThatThrownBy(() -> runtime.runSandbox(publishing("clash", port)))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("port is already allocated");
        assertThat(runtime.sandboxes()).hasSize(1);
    }

    private static SandboxSpec publishing(String pod, int port) {
        return new SandboxSpec(
                TestSpecs.pod(pod),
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
                Map.of(),
                null,
                false);
    }
}
