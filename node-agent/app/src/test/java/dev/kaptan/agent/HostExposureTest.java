package dev.kaptan.agent;

import static dev.kaptan.agent.testing.TestPods.bound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.HTTPGetActionBuilder;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;

/** Tests that Pods do not reach the host by accident, and the host's users do not reach Pods. */
@ResourceLock(AgentUnderTest.NODE)
class HostExposureTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String IMAGE = "busybox:1.36";

    @TempDir static Path directory;
    private static TestApiServer api;
    private static InMemoryContainerRuntime runtime;
    private static AgentUnderTest agent;

    @BeforeAll
    static void startAgent() throws Exception {
        var leftOpen = Files.createDirectories(directory.resolve("data/volumes"));
        Files.setPosixFilePermissions(leftOpen, PosixFilePermissions.fromString("rwxr-xr-x"));
        api = new TestApiServer();
        runtime =
                new InMemoryContainerRuntime(
                                Clock.systemUTC(), spec -> SimulatedBehavior.runsForever())
                        .withImage(IMAGE);
        agent =
                AgentUnderTest.start(
                        api, directory.resolve("data"), new TestPki(directory), runtime);
        AgentUnderTest.assignPodCidr(api);
    }

    @AfterAll
    static void stopAgent() {
        agent.close();
        api.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"pods", "volumes", "snapshots", "image-volumes", "devices", "image-pulls"})
    void closesTheDirectoriesWithPodDataToOtherUsers(String name) throws Exception {
        var mode = Files.getPosixFilePermissions(directory.resolve("data").resolve(name));

        assertThat(PosixFilePermissions.toString(mode)).isEqualTo("rwx------");
    }

    @Test
    void failsTheHookOfAPodThatHasLostItsAddress() throws Exception {
        try (var ofHost = ServerSocketChannel.open()) {
            ofHost.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            var get =
                    new HTTPGetActionBuilder().withNewPort(ofHost.socket().getLocalPort()).build();
            var pod = bound("hooked", IMAGE);
            pod.getSpec().setTerminationGracePeriodSeconds(2L);
            pod.getSpec()
                    .getContainers()
                    .getFirst()
                    .setLifecycle(
                            new LifecycleBuilder()
                                    .withNewPreStop()
                                    .withHttpGet(get)
                                    .endPreStop()
                                    .build());
            api.create(pod);
            Polling.await(SOON)
                    .until(() -> "Running".equals(api.pod("hooked").getStatus().getPhase()));

            runtime.stopSandbox(runtime.sandboxes().getFirst().id());

            Polling.await(SOON).until(() -> !api.messages("FailedPreStopHook").isEmpty());
            assertThat(ofHost.accept()).as("a connection to the host").isNull();
            assertThat(api.messages("FailedPreStopHook").getFirst())
                    .isEqualTo("PreStopHook failed");
        }
    }
}
