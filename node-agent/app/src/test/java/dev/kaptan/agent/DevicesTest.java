package dev.kaptan.agent;

import static dev.kaptan.agent.testing.TestPods.bound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.device.TestResourceClaims;
import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.csi.driver.FakeRegistrationService;
import dev.kaptan.csi.driver.UnixSocketServers;
import dev.kaptan.deviceplugin.driver.SampleDevicePlugin;
import dev.kaptan.dra.driver.FakeDraDriver;
import dev.kaptan.dra.driver.FakeDraService;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.service.Cleanups;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Tests a whole agent with a DRA driver and a device plugin, including agent restarts during device
 * preparation.
 */
@Tag("integration")
class DevicesTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String DRIVER = "variable.example";

    @TempDir Path directory;
    private final Map<String, List<EnvironmentVariable>> started = new ConcurrentHashMap<>();
    private TestApiServer api;
    private TestPki pki;
    private InMemoryContainerRuntime runtime;
    private FakeDraService devices;
    private FakeDraDriver driver;
    private AgentUnderTest agent;

    @BeforeEach
    void start() throws Exception {
        api = new TestApiServer();
        pki = new TestPki(directory);
        runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(),
                        spec -> {
                            started.put(spec.pod().name(), spec.env());
                            return SimulatedBehavior.runsForever();
                        });
        runtime.withImage("busybox:1.36");
        devices = new FakeDraService(Files.createDirectories(directory.resolve("cdi")));
        driver =
                new FakeDraDriver(
                                DRIVER, "v1.DRAPlugin", directory.resolve("data/kubelet"), devices)
                        .start();
        agent = startAgent();
        AgentUnderTest.assignPodCidr(api);
        assertThat(driver.awaitRegistrationStatus().getError()).isEmpty();
    }

    private AgentUnderTest startAgent() throws Exception {
        return AgentUnderTest.start(
                api,
                directory.resolve("data"),
                pki,
                runtime,
                "--kaptan.agent.devices.cdi-spec-dirs=" + directory.resolve("cdi"));
    }

    @AfterEach
    void stop() throws Exception {
        agent.close();
        driver.close();
        api.close();
    }

    /** Creates a Pod whose ResourceClaim is allocated and reserved for it, as after scheduling. */
    private void pod(String name) {
        var pod =
                api.create(
                        TestResourceClaims.using("claim-of-" + name, bound(name, "busybox:1.36")));
        api.merge(
                api.pods(name).subresource("status"),
                """
                {"status": {"resourceClaimStatuses": [
                  {"name": "device", "resourceClaimName": "made-for-it"}]}}
                """);
        var claim =
                TestResourceClaims.claim("claim-of-" + name, DRIVER, pod.getMetadata().getUid());
        var created = api.create(claim);
        created.setStatus(claim.getStatus());
        api.updateStatus(created);
    }

    private Pod await(String name, Predicate<Pod> condition) throws Exception {
        return Polling.await(SOON)
                .until(
                        () -> {
                            var pod = api.pod(name);
                            return pod != null && condition.test(pod) ? pod : null;
                        },
                        Objects::nonNull);
    }

    private void awaitRunning(String name) throws Exception {
        var pod = await(name, each -> "Running".equals(each.getStatus().getPhase()));
        assertThat(pod.getStatus().getResourceClaimStatuses())
                .as("others write which claims were made for the Pod")
                .hasSize(1);
        assertThat(started.get(name))
                .contains(new EnvironmentVariable("DEVICE", "claim-of-" + name));
    }

    @Test
    void podGetsItsDeviceWhenTheAgentRestartsDuringPreparation() throws Exception {
        devices.hangOn("claim-of-slow");
        pod("slow");
        Polling.await(SOON).until(() -> devices.calls().contains("prepare claim-of-slow"));
        pod("quick");
        awaitRunning("quick");
        assertThat(started).doesNotContainKey("slow");

        agent.close();
        devices.recover();
        agent = startAgent();
        awaitRunning("slow");
        assertThat(devices.calls())
                .containsOnlyOnce("prepare claim-of-quick")
                .doesNotContain("unprepare claim-of-quick", "unprepare claim-of-slow");

        for (var name : List.of("slow", "quick")) {
            api.delete(name);
        }
        Polling.await(SOON).until(() -> api.pod("slow") == null && api.pod("quick") == null);
        assertThat(devices.calls())
                .containsOnlyOnce("unprepare claim-of-quick")
                .containsOnlyOnce("unprepare claim-of-slow");
        assertThat(devices.preparedSpecs()).isEmpty();
    }

    @Test
    void reportsDriverErrorsOnThePod() throws Exception {
        devices.failWith("it burns");
        pod("unlucky");
        Polling.await(SOON)
                .until(() ->
                        api.messages("FailedPrepareDynamicResources")
                                .contains(
                                        "Failed to prepare dynamic resources: prepare dynamic"
                                                + " resources: NodePrepareResources failed for"
                                                + " ResourceClaim claim-of-unlucky: it burns"));
        devices.failWith("");
        awaitRunning("unlucky");
    }

    @Test
    void podGetsTheDeviceOfAPluginThatTheWatcherFinds() throws Exception {
        var gpu = "example.com/gpu";
        var kubelet = directory.resolve("data/kubelet");
        var registration =
                new FakeRegistrationService(
                        "DevicePlugin",
                        gpu,
                        "/var/lib/kubelet/plugins/gpu.sock",
                        "v1beta1",
                        status -> {});
        try (var cleanups = new Cleanups()) {
            var servers = cleanups.own(new UnixSocketServers());
            cleanups.add(
                    servers.serve(kubelet.resolve("plugins/gpu.sock"), new SampleDevicePlugin())
                            ::shutdownNow);
            cleanups.add(
                    servers.serve(kubelet.resolve("plugins_registry/gpu.sock"), registration)
                            ::shutdownNow);
            Polling.await(SOON)
                    .until(
                            () -> AgentUnderTest.node(api).getStatus().getAllocatable(),
                            all -> new Quantity("3").equals(all.get(gpu)));
            var two = new ResourceRequirementsBuilder().addToLimits(gpu, new Quantity("2")).build();

            for (var name : List.of("first", "second")) {
                var pod = bound(name, "busybox:1.36");
                pod.getSpec().getContainers().getFirst().setResources(two);
                api.create(pod);
                await(name, each -> !"Pending".equals(each.getStatus().getPhase()));
            }

            assertThat(started.get("first")).contains(new EnvironmentVariable("IDS", "c,b"));
            assertThat(api.pod("second").getStatus().getReason())
                    .isEqualTo("UnexpectedAdmissionError");
        }
    }
}
