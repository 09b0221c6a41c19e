package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.dra.driver.FakeDraDriver;
import dev.kaptan.dra.driver.FakeDraService;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Tests a DRA driver end to end, from a ResourceClaimTemplate to the container's environment. */
@Tag("nightly")
class DeviceDriverTest {
    private static final String NAME = "variable.example";
    private static final String CDI = "kaptan.agent.devices.cdi-spec-dirs";

    @TempDir Path directory;
    private final Map<String, List<EnvironmentVariable>> started = new ConcurrentHashMap<>();
    private InProcessCluster cluster;
    private KubernetesClient client;
    private FakeDraService devices;
    private FakeDraDriver driver;

    @BeforeEach
    void start() throws Exception {
        var cdi = Files.createDirectory(directory.resolve("cdi"));
        System.setProperty(CDI, cdi.toString());
        cluster =
                InProcessCluster.scripted(
                        directory,
                        spec -> {
                            started.put(spec.pod().name(), spec.env());
                            return SimulatedBehavior.runsForever();
                        });
        client = cluster.client();
        devices = new FakeDraService(cdi);
        var kubelet = directory.resolve("nodes/node-1/kubelet");
        driver = new FakeDraDriver(NAME, "v1.DRAPlugin", kubelet, devices).start();
        assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        System.clearProperty(CDI);
        driver.close();
        cluster.close();
    }

    @Test
    void aPodGetsTheOnlyDeviceAndTheNextPodGetsItAfterwards() throws Exception {
        apply(
                """
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: variables}
                spec: {selectors: [{cel: {expression: "device.driver == 'variable.example'"}}]}
                ---
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: of-node-1}
                spec:
                  driver: variable.example
                  nodeName: node-1
                  pool: {name: pool, generation: 1, resourceSliceCount: 1}
                  devices: [{name: d}]
                ---
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaimTemplate
                metadata: {name: one, namespace: default}
                spec: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: variables}}]}}}
                """);
        pod("first");
        var claim = awaitRunning("first");
        pod("second");
        client.pods().inNamespace("default").withName("first").delete();
        var other = awaitRunning("second");
        assertThat(devices.calls())
                .containsSubsequence("prepare " + claim, "unprepare " + claim, "prepare " + other);
        client.pods().inNamespace("default").withName("second").delete();
        await("nothing is left", this::claims, List::isEmpty);
        assertThat(devices.preparedSpecs()).isEmpty();
    }

    private void apply(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8))).create();
    }

    private void pod(String name) {
        apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: NAME, namespace: default}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: c, image: "busybox:1.36", resources: {claims: [{name: device}]}}]
                  resourceClaims: [{name: device, resourceClaimTemplateName: one}]
                """
                        .replace("NAME", name));
    }

    /** Waits until the Pod is running, and returns the name of its ResourceClaim. */
    private String awaitRunning(String pod) {
        var running =
                await(
                        pod + " runs",
                        () -> client.pods().inNamespace("default").withName(pod).get(),
                        DeviceDriverTest::isRunning);
        var claim = running.getStatus().getResourceClaimStatuses().getFirst();
        var name = Objects.requireNonNull(claim.getResourceClaimName());
        assertThat(started.get(pod)).contains(new EnvironmentVariable("DEVICE", name));
        return name;
    }

    private static boolean isRunning(Pod pod) {
        return pod != null && "Running".equals(pod.getStatus().getPhase());
    }

    private List<ResourceClaim> claims() {
        return client.resources(ResourceClaim.class).inNamespace("default").list().getItems();
    }
}
