package dev.kaptan.agent.device;

import static dev.kaptan.agent.device.TestResourceClaims.DRIVER;
import static dev.kaptan.agent.device.TestResourceClaims.claim;
import static dev.kaptan.agent.device.TestResourceClaims.using;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.cdi.CdiSpecReader;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.agent.plugin.PluginWatcher;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.dra.driver.FakeDraDriver;
import dev.kaptan.dra.driver.FakeDraService;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Tests the DRA driver calls for Pod claims, over real sockets, and the state that remains
 * afterwards.
 */
class DraManagerTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    @TempDir Path directory;
    private final Map<String, ResourceClaim> claims = new HashMap<>();
    private final List<ResourceSlice> slices = new CopyOnWriteArrayList<>();
    private final PluginSocketClient sockets = new PluginSocketClient();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Deque<FakeDraDriver> running = new ArrayDeque<>();
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private FakeDraService driver;
    private DraPluginManager drivers;
    private PluginWatcher watch;

    private final DraApi api =
            new DraApi() {
                @Override
                public ResourceClaim claim(String namespace, String name) {
                    return claims.get(name);
                }

                @Override
                public List<ResourceSlice> slices() {
                    return slices;
                }

                @Override
                public void delete(ResourceSlice slice) {
                    slices.remove(slice);
                }
            };

    @BeforeEach
    void setUp() throws IOException {
        driver = new FakeDraService(Files.createDirectories(directory.resolve("cdi")));
        startWatcher(SOON);
    }

    private void startWatcher(Duration timeout) throws IOException {
        drivers = new DraPluginManager(sockets, new ResourceSliceWiper(api, () -> now), timeout);
        watch =
                new PluginWatcher(
                        Files.createDirectories(directory.resolve("plugins_registry")),
                        path -> directory.resolve(Path.of("/var/lib/kubelet").relativize(path)),
                        sockets,
                        List.of(drivers),
                        threads,
                        () -> {});
    }

    @AfterEach
    void close() throws IOException {
        threads.shutdownNow();
        while (!running.isEmpty()) {
            running.pop().close();
        }
        sockets.close();
    }

    private FakeDraDriver start(String name, String service, FakeDraService devices)
            throws Exception {
        var started = new FakeDraDriver(name, service, directory, devices).start();
        running.push(started);
        watch.scan();
        return started;
    }

    private void register() throws Exception {
        var status = start(DRIVER, "v1.DRAPlugin", driver).awaitRegistrationStatus();
        assertThat(status.getError()).isEmpty();
    }

    /** Creates a manager in the state of a newly started agent. */
    private DraManager devices(String boot) {
        return devices(boot, "notes");
    }

    private DraManager devices(String boot, String own, String... siblings) {
        return new DraManager(
                directory.resolve(own),
                () -> Stream.of(siblings).map(directory::resolve).toList(),
                drivers,
                api,
                new CdiDeviceInjector(
                        new CdiSpecReader(List.of(directory.resolve("cdi"))), Set::of),
                boot);
    }

    private DraManager devices() {
        return devices("boot-1");
    }

    private static Pod pod(String uid) {
        return new PodBuilder(TestPods.pod("Always", TestPods.container("a")))
                .editMetadata()
                .withNamespace("default")
                .withUid(uid)
                .endMetadata()
                .build();
    }

    private void allocate(String name, String driverName, String podUid) {
        claims.put(name, claim(name, driverName, podUid));
    }

    private static ContainerSpec container() {
        return TestPods.runtimeSpec(new EnvironmentVariable("DEVICE", "the Pod's own"));
    }

    private static List<EnvironmentVariable> env(DraManager devices, Pod pod) {
        return devices.addTo(container(), pod, PodContainer.named(pod, "a")).env();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1.DRAPlugin", "v1beta1.DRAPlugin"})
    void givesAContainerTheDeviceOfItsClaim(String service) throws Exception {
        assertThat(start(DRIVER, service, driver).awaitRegistrationStatus().getPluginRegistered())
                .isTrue();
        allocate("c", DRIVER, "u1");
        var pod = using("c", pod("u1"));
        var devices = devices();
        var container = PodContainer.named(pod, "a");
        assertThat(devices.devices(pod, container)).isEmpty();

        devices.prepare(pod);

        assertThat(devices().devices(pod, container))
                .map(each -> List.of(each.claim(), each.driver(), each.pool(), each.name()))
                .containsExactly(List.of("c", DRIVER, "pool", "d"));
        assertThat(env(devices, pod)).containsExactly(new EnvironmentVariable("DEVICE", "c"));
        devices.release("u1");
        assertThat(driver.calls()).containsExactly("prepare c", "unprepare c");
        assertThat(driver.preparedSpecs()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, false, false", "true, true, true", "false, false, true"})
    void theNodesOfAHostShareNoHardware(boolean hardware, boolean admin, boolean free)
            throws Exception {
        register();
        allocate("first", DRIVER, "u1");
        allocate("second", DRIVER, "u2");
        var result = ResourceClaimValidator.results(claims.get("second")).getFirst();
        result.setPool("of-the-other-node");
        result.setAdminAccess(admin);
        var one = devices("boot-1", "one", "two");
        var two = devices("boot-1", "two", "one");
        one.prepare(using("first", pod("u1")));
        if (hardware) {
            Files.writeString(
                    driver.preparedSpecs().getFirst(),
                    "    deviceNodes: [{path: /dev/null}]\n",
                    StandardOpenOption.APPEND);
        }
        var pod = using("second", pod("u2"));

        if (!free) {
            assertThatThrownBy(() -> two.prepare(pod))
                    .hasMessageContaining("in use on another node of this host");
            assertThat(driver.calls()).containsExactly("prepare first");
            one.release("u1");
        }
        two.prepare(pod);

        assertThat(env(two, pod)).containsExactly(new EnvironmentVariable("DEVICE", "second"));
    }

    @Test
    void notifiesADriverThatNoneOfItsServicesIsSupported() throws Exception {
        var status = start(DRIVER, "v1alpha3.Node", driver).awaitRegistrationStatus();
        assertThat(status.getPluginRegistered()).isFalse();
        assertThat(status.getError())
                .endsWith(
                        "none of services supported by the plugin ([\"v1alpha3.Node\"]) are"
                                + " supported by the kubelet ([\"v1.DRAPlugin\""
                                + " \"v1beta1.DRAPlugin\"])");
    }

    @Test
    void rejectsClaimsThePodMayNotUseWithoutCallingADriver() throws Exception {
        register();
        var devices = devices();
        var pod = using("c", pod("u1"));
        assertRejected(
                devices,
                pod,
                "fetch ResourceClaim c: resourceclaims.resource.k8s.io \"c\" not found");
        allocate("c", DRIVER, "another");
        assertRejected(
                devices,
                pod,
                "pod %s (u1) is not allowed to use ResourceClaim c (uid-of-c)"
                        .formatted(pod.getMetadata().getName()));
        allocate("c", "absent.example", "u1");
        assertRejected(devices, pod, "DRA driver absent.example is not registered");
        claims.put(
                "c",
                new ResourceClaimBuilder(claim("c", DRIVER, "u1"))
                        .editStatus()
                        .withAllocation(null)
                        .endStatus()
                        .build());
        assertRejected(devices, pod, "ResourceClaim c: not allocated");
        assertThat(driver.calls()).isEmpty();
        devices.release("u1");
        assertThat(driver.calls()).as("such a Pod can go at once").isEmpty();
    }

    @Test
    void rejectsAClaimGeneratedForAnotherPod() throws Exception {
        register();
        allocate("made", DRIVER, "u1");
        var pod =
                new PodBuilder(pod("u1"))
                        .editSpec()
                        .addNewResourceClaim()
                        .withName("device")
                        .withResourceClaimTemplateName("t")
                        .endResourceClaim()
                        .endSpec()
                        .build();
        var name = pod.getMetadata().getName();
        assertRejected(
                devices(),
                pod,
                "pod \"default/%s\": ResourceClaim not created yet".formatted(name));
        var created =
                new PodBuilder(pod)
                        .editOrNewStatus()
                        .addNewResourceClaimStatus("device", "made")
                        .endStatus()
                        .build();
        assertRejected(
                devices(),
                created,
                "ResourceClaim default/made was not created for pod default/%s (pod is not owner)"
                        .formatted(name));
    }

    private static void assertRejected(DraManager devices, Pod pod, String why) {
        assertThatThrownBy(() -> devices.prepare(pod))
                .isInstanceOf(IOException.class)
                .hasMessage(why);
    }

    @Test
    void restartedAgentNeitherRepeatsNorLosesOperations() throws Exception {
        register();
        allocate("c", DRIVER, "u1");
        var pod = using("c", pod("u1"));
        devices().prepare(pod);
        var next = devices();
        next.prepare(pod);
        assertThat(driver.calls()).containsExactly("prepare c");
        assertThat(env(next, pod)).containsExactly(new EnvironmentVariable("DEVICE", "c"));

        var afterReboot = devices("boot-2");
        afterReboot.prepare(pod);
        assertThat(driver.calls()).containsExactly("prepare c", "prepare c");
        devices("boot-2").release("u1");
        assertThat(driver.calls()).endsWith("unprepare c");
        devices("boot-2").release("u1");
        assertThat(driver.calls()).hasSize(3);
    }

    @Test
    void unpreparesASharedClaimAfterItsLastPod() throws Exception {
        register();
        claims.put(
                "c",
                new ResourceClaimBuilder(claim("c", DRIVER, "u1"))
                        .editStatus()
                        .addNewReservedFor("", "other", "pods", "u2")
                        .endStatus()
                        .build());
        var devices = devices();
        devices.prepare(using("c", pod("u1")));
        devices.prepare(using("c", pod("u2")));
        devices.release("u1");
        assertThat(driver.calls()).containsExactly("prepare c");
        devices().release("u2");
        assertThat(driver.calls()).containsExactly("prepare c", "unprepare c");
    }

    @Test
    void unpreparesEvenIfPreparationFailed() throws Exception {
        register();
        driver.failWith("no such device");
        allocate("c", DRIVER, "u1");
        assertRejected(
                devices(),
                using("c", pod("u1")),
                "NodePrepareResources failed for ResourceClaim c: no such device");
        devices().release("u1");
        assertThat(driver.calls()).containsExactly("prepare c", "unprepare c");
    }

    @Test
    void hangingDriverBlocksOnlyItsOwnPods() throws Exception {
        register();
        var other = new FakeDraService(directory.resolve("cdi"));
        assertThat(
                        start("other.example", "v1.DRAPlugin", other)
                                .awaitRegistrationStatus()
                                .getError())
                .isEmpty();
        driver.hangOn("c");
        allocate("c", DRIVER, "u1");
        allocate("d", "other.example", "u2");
        var devices = devices();
        Future<?> waiting =
                threads.submit(() -> {
                    devices.prepare(using("c", pod("u1")));
                    return null;
                });
        Polling.await(SOON).until(() -> driver.calls().contains("prepare c"));
        devices.prepare(using("d", pod("u2")));
        devices.release("u2");
        assertThat(waiting.isDone()).isFalse();
        assertThat(other.calls()).containsExactly("prepare d", "unprepare d");
    }

    @Test
    void aSimulatedNodeValidatesClaimsWithoutADriver() throws Exception {
        allocate("c", "absent.example", "u1");
        ResourceClaimValidator.requireUsable(using("c", pod("u1")), api);
        assertThatThrownBy(() -> ResourceClaimValidator.requireUsable(using("c", pod("u2")), api))
                .hasMessageContaining("is not allowed to use ResourceClaim c");
    }

    @Test
    void driverCallsTimeOut() throws Exception {
        startWatcher(Duration.ofMillis(100));
        driver.hangOn("c");
        register();
        allocate("c", DRIVER, "u1");
        var pod = using("c", pod("u1"));
        assertThatThrownBy(() -> devices().prepare(pod))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(
                        "NodePrepareResources: rpc error: code = DeadlineExceeded desc = ");
    }

    @Test
    void deletesTheSlicesOfADriverThatDoesNotReturn() throws Exception {
        for (var name : List.of(DRIVER, "never.example")) {
            slices.add(
                    new ResourceSliceBuilder()
                            .withNewMetadata()
                            .withName("s-" + name)
                            .endMetadata()
                            .withNewSpec()
                            .withDriver(name)
                            .endSpec()
                            .build());
        }
        register();
        drivers.cleanUpSlices();
        assertThat(slices).hasSize(2);
        now = now.plus(ResourceSliceWiper.WIPING_DELAY);
        drivers.cleanUpSlices();
        assertThat(slices)
                .as("a driver that came back keeps its own")
                .extracting(slice -> slice.getSpec().getDriver())
                .containsExactly(DRIVER);
        running.peek().uninstall();
        watch.scan();
        Polling.await(SOON).until(() -> !drivers.isRegistered(DRIVER));
        drivers.cleanUpSlices();
        assertThat(slices).hasSize(1);
        Polling.await(SOON)
                .until(() -> {
                    now = now.plus(ResourceSliceWiper.WIPING_DELAY);
                    drivers.cleanUpSlices();
                    return slices.isEmpty();
                });
    }
}
