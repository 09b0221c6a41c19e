package dev.kaptan.agent.deviceplugin;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.cdi.CdiSpecReader;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.device.ClaimedDevice;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.csi.driver.UnixSocketServers;
import dev.kaptan.deviceplugin.api.DevicePlugins.ContainerEdits;
import dev.kaptan.deviceplugin.api.DevicePlugins.Empty;
import dev.kaptan.deviceplugin.api.DevicePlugins.RegisterRequest;
import dev.kaptan.deviceplugin.api.PodResourcesApi.ContainerEntry;
import dev.kaptan.deviceplugin.api.PodResourcesApi.DeviceEntry;
import dev.kaptan.deviceplugin.api.PodResourcesApi.GetRequest;
import dev.kaptan.deviceplugin.api.PodResourcesListerGrpc;
import dev.kaptan.deviceplugin.api.PodResourcesListerGrpc.PodResourcesListerBlockingStub;
import dev.kaptan.deviceplugin.api.RegistrationGrpc;
import dev.kaptan.deviceplugin.driver.SampleDevicePlugin;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.service.Cleanups;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.grpc.Status;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

@Timeout(120)
class DeviceManagerTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String GPU = "example.com/gpu";
    private static final PodAdmitResult ADMITTED = new PodAdmitResult.Admitted();

    @TempDir private Path directory;
    private final Cleanups cleanups = new Cleanups();
    private final UnixSocketServers servers = cleanups.own(new UnixSocketServers());
    private final PluginSocketClient sockets = cleanups.own(new PluginSocketClient());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Pod> pods = new CopyOnWriteArrayList<>();
    private final NodeStatus status = new NodeStatus();
    private volatile Instant now = Instant.EPOCH;
    private KubeletDirectory kubelet;
    private DeviceManager manager;
    private SampleDevicePlugin plugin;

    @BeforeEach
    void start() throws IOException {
        kubelet = new KubeletDirectory(directory.resolve("too-long-for-a-socket".repeat(5)));
        manager = newManager();
        plugin = startPlugin(GPU);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        threads.close();
        cleanups.close();
    }

    private DeviceManager newManager() {
        return newManager(directory, directory.resolve("sibling"), pods);
    }

    private DeviceManager newManager(Path own, Path sibling, List<Pod> pods) {
        var cdi =
                new CdiDeviceInjector(
                        new CdiSpecReader(List.of()), () -> Set.of(RuntimeFeature.CDI));
        var started =
                new DeviceManager(
                        own,
                        () -> List.of(sibling),
                        kubelet,
                        sockets,
                        cdi,
                        () -> pods,
                        threads,
                        () -> now);
        started.listen(
                (pod, container) ->
                        List.of(new ClaimedDevice("claim", "driver", "pool", "d", List.of())),
                () -> {});
        return cleanups.own(started);
    }

    private SampleDevicePlugin startPlugin(String resource) throws IOException {
        var started = new SampleDevicePlugin();
        var socket = Files.createTempFile(directory, "", "");
        cleanups.add(servers.serve(socket, started)::shutdownNow);
        Files.move(socket, kubelet.devicePlugins().resolve(socket.getFileName()));
        register("v1beta1", resource, socket.getFileName().toString());
        awaitAmounts(resource, "3 of 3");
        return started;
    }

    private void register(String version, String resource, String endpoint) throws IOException {
        var request =
                RegisterRequest.newBuilder()
                        .setVersion(version)
                        .setResourceName(resource)
                        .setEndpoint(endpoint);
        sockets.call(
                kubelet.devicePlugins().resolve("kubelet.sock"),
                SOON,
                RegistrationGrpc::newBlockingStub,
                stub -> stub.register(request.build()));
    }

    private void awaitAmounts(String resource, String expected) {
        Polling.await(SOON)
                .until(
                        () -> {
                            manager.setCapacity(status);
                            return status.getAllocatable().get(resource)
                                    + " of "
                                    + status.getCapacity().get(resource);
                        },
                        expected::equals);
    }

    private static Container limited(Container container, String resource, int count) {
        return container
                .edit()
                .withNewResources()
                .addToLimits(resource, new Quantity("" + count))
                .endResources()
                .build();
    }

    private Pod pod(String resource, int count, Container... inits) {
        var name = UUID.randomUUID().toString();
        var pod =
                TestPods.withInits(
                                TestPods.pod("Always", limited(container("main"), resource, count)),
                                inits)
                        .edit()
                        .editMetadata()
                        .withName(name)
                        .withUid(name)
                        .endMetadata()
                        .build();
        pods.add(pod);
        return pod;
    }

    private Pod admitted(int count, Container... inits) {
        var pod = pod(GPU, count, inits);
        assertThat(manager.admit(pod)).isEqualTo(ADMITTED);
        return pod;
    }

    private static PodAdmitResult rejected(String why) {
        return new PodAdmitResult.Rejected(
                "UnexpectedAdmissionError",
                "Allocate failed due to " + why + ", which is unexpected");
    }

    private ContainerSpec spec(Pod pod) {
        return manager.addTo(
                TestPods.runtimeSpec(new EnvironmentVariable("OWN", "the Pod's")),
                pod,
                PodContainer.named(pod, "main"));
    }

    @Test
    void theNodesOfAHostNeverHandOutTheSameDevice() throws IOException {
        var first = manager;
        var running = admitted(2);
        var podsOfSibling = new CopyOnWriteArrayList<Pod>();
        kubelet = new KubeletDirectory(directory.resolve("kubelet of the sibling"));
        manager = newManager(directory.resolve("sibling"), directory, podsOfSibling);
        startPlugin(GPU);
        var waiting = pod(GPU, 2);
        podsOfSibling.add(waiting);

        assertThat(manager.admit(waiting))
                .isEqualTo(
                        rejected(
                                "requested number of devices unavailable for "
                                        + GPU
                                        + ". Requested: 2, Available: 1"));
        assertThat(manager.syncWithSiblings()).isTrue();
        awaitAmounts(GPU, "1 of 3");

        pods.remove(running);
        assertThat(first.syncWithSiblings()).isFalse();
        assertThat(manager.syncWithSiblings()).isTrue();
        awaitAmounts(GPU, "3 of 3");
        assertThat(manager.admit(waiting)).isEqualTo(ADMITTED);
    }

    @Test
    void aContainerGetsWhatThePluginReturns() {
        var edits =
                ContainerEdits.newBuilder()
                        .putEnvs("OWN", "the plugin's")
                        .putAnnotations("key", "value")
                        .putAnnotations("cdi.k8s.io/x", "x/y=2");
        edits.addMountsBuilder()
                .setHostPath("/var/lib/kubelet/device-plugins")
                .setContainerPath("/lib")
                .setReadOnly(true);
        edits.addDevicesBuilder()
                .setHostPath("/dev/zero")
                .setContainerPath("/dev/gpu")
                .setPermissions("r");
        edits.addCdiDevicesBuilder().setName("x/y=1");
        plugin.edits = edits.mergeFrom(edits.build()).build(); // with duplicates

        var spec = spec(admitted(2));

        assertThat(plugin.calls).containsExactly("allocate c,b", "preStart c,b");
        assertThat(spec.env())
                .extracting(EnvironmentVariable::value)
                .containsExactly("the Pod's", "c,b");
        assertThat(spec.mounts())
                .containsExactly(Mount.readOnly(kubelet.devicePlugins().toString(), "/lib"));
        assertThat(spec.devices())
                .containsExactly(
                        new Device.DeviceNode("/dev/zero", "/dev/gpu", "r"),
                        new Device.RuntimeAnnotation("key", "value"),
                        new Device.CdiDevice("x/y=1"),
                        new Device.CdiDevice("x/y=2"));
    }

    @Test
    void aMissingMountBecomesADirectory(@TempDir Path host) {
        var missing = host.resolve("a/b");
        var edits = ContainerEdits.newBuilder();
        edits.addMountsBuilder().setHostPath(missing.toString()).setContainerPath("/b");
        plugin.edits = edits.build();

        assertThat(spec(admitted(1)).mounts())
                .containsExactly(Mount.readWrite(missing.toString(), "/b"));
        assertThat(missing).isDirectory();
    }

    @Test
    void anInvalidResponseFailsOnlyTheContainer() {
        plugin.edits =
                ContainerEdits.newBuilder()
                        .addDevices(ContainerEdits.DeviceNode.getDefaultInstance())
                        .build();
        var pod = admitted(1);

        assertThatThrownBy(() -> spec(pod)).isInstanceOf(PodConfigException.class);
    }

    @Test
    void aDeviceIsFreeOnceItsPodHasTerminatedOrIsGone() {
        var first = admitted(2);
        assertThat(manager.admit(pod(GPU, 2)))
                .isEqualTo(
                        rejected(
                                "requested number of devices unavailable for example.com/gpu."
                                        + " Requested: 2, Available: 1"));

        pods.set(0, TestPods.withPhase(first, "Succeeded"));
        pods.remove(admitted(3));
        admitted(3);
    }

    @Test
    void concurrentPodsGetDifferentDevices() throws InterruptedException {
        threads.invokeAll(
                Collections.<Callable<PodAdmitResult>>nCopies(6, () -> manager.admit(pod(GPU, 1))));

        assertThat(plugin.calls).containsExactly("allocate c", "allocate b", "allocate a");
    }

    @Test
    void reusesTheDevicesOfInitContainersButNotOfSidecars() {
        admitted(2, limited(container("init"), GPU, 2), limited(sidecar("sidecar"), GPU, 1));

        assertThat(plugin.calls).containsExactly("allocate c,b", "allocate b", "allocate c,a");
    }

    @Test
    void anUnhealthyDeviceIsNotAllocatable() {
        plugin.stream.join().onNext(SampleDevicePlugin.devices("c"));
        awaitAmounts(GPU, "2 of 3");
        admitted(2);

        assertThat(plugin.calls).containsExactly("allocate b,a");
    }

    @Test
    void aResourceWithoutAPluginExpiresAndIsForgotten() {
        plugin.stream.join().onCompleted();
        awaitAmounts(GPU, "0 of 3");
        assertThat(manager.admit(pod(GPU, 1)))
                .isEqualTo(
                        rejected(
                                "no healthy devices present; cannot allocate unhealthy devices "
                                        + GPU));

        now = now.plusSeconds(301);
        awaitAmounts(GPU, "0 of 0");
        manager.setCapacity(status);
        status.getCapacity().put(GPU, new Quantity("7"));
        awaitAmounts(GPU, "0 of 7");
    }

    @Test
    void aNewRegistrationReplacesTheOldOne() throws IOException {
        var successor = startPlugin(GPU);
        Polling.await(SOON).until(() -> plugin.calls.contains("cancel"));
        admitted(1);

        assertThat(successor.calls).containsExactly("allocate c");
    }

    @Test
    void allocationsSurviveARestart() throws IOException {
        var pod = admitted(1);
        manager.close();
        manager = newManager();
        assertThat(kubelet.devicePlugins().toFile().list()).containsExactly("kubelet.sock");
        awaitAmounts(GPU, "0 of 0");
        assertThatThrownBy(() -> spec(pod)).hasMessage("unknown Device Plugin " + GPU);

        plugin = startPlugin(GPU);
        admitted(1);

        assertThat(spec(pod).env()).contains(new EnvironmentVariable("IDS", "c"));
        assertThat(plugin.calls).containsExactly("allocate b", "preStart c");
    }

    @Test
    void startsWithADamagedCheckpointAndAnUnusableDirectory() throws IOException {
        var pod = admitted(1);
        manager.close();
        Files.writeString(directory.resolve("device-plugins.checkpoint"), "{}");
        Files.delete(kubelet.podResources());
        Files.createFile(kubelet.podResources());
        manager = newManager();
        startPlugin(GPU);

        assertThat(spec(pod).env()).contains(new EnvironmentVariable("IDS", "c"));
    }

    @Test
    void keepsTheSocketsOfAnotherKubelet() {
        newManager().close();

        assertThat(kubelet.devicePlugins().toFile().list()).hasSize(2);
    }

    @Test
    void aHangingPluginDelaysOnlyItsOwnPods() throws Exception {
        var slow = startPlugin("example.com/slow");
        slow.hangs = true;
        var waiting = threads.submit(() -> manager.admit(pod("example.com/slow", 3)));
        var call = slow.hanging.get();

        admitted(1);

        call.onError(Status.INTERNAL.withDescription("broken").asException());
        assertThat(waiting.get()).isEqualTo(rejected("rpc error: code = Internal desc = broken"));
        slow.hangs = false;
        assertThat(manager.admit(pod("example.com/slow", 3))).isEqualTo(ADMITTED);
    }

    @Test
    void refusesOtherVersionsAndInvalidNames() {
        assertThatThrownBy(() -> register("v1alpha", GPU, "x"))
                .hasMessageContaining("is not supported");
        for (var name : List.of("cpu", "kubernetes.io/gpu", "example.com/a b", "requests.x/y")) {
            assertThatThrownBy(() -> register("v1beta1", name, "x"))
                    .hasMessageEndingWith("is invalid");
        }
    }

    private <T> T podResources(Function<PodResourcesListerBlockingStub, T> call)
            throws IOException {
        return sockets.call(
                kubelet.podResources().resolve("kubelet.sock"),
                SOON,
                PodResourcesListerGrpc::newBlockingStub,
                call);
    }

    @Test
    void thePodResourcesApiListsTheDevicesOfContainers() throws IOException {
        var pod = admitted(1, container("init"), sidecar("sidecar")).getMetadata();
        var request =
                GetRequest.newBuilder().setName(pod.getName()).setNamespace(pod.getNamespace());
        var empty = Empty.getDefaultInstance();

        var entry = podResources(stub -> stub.get(request.build())).getPod();
        var all = podResources(stub -> stub.getAllocatableResources(empty)).getDevicesList();

        assertThat(all).flatMap(DeviceEntry::getIdsList).containsExactly("a", "b", "c");
        assertThat(all.getLast().getTopology().getNodes(0).getId()).isOne();
        assertThat(entry.getContainersList())
                .map(ContainerEntry::getName)
                .containsExactly("sidecar", "main");
        assertThat(entry.getContainers(1).getDevicesList()).containsExactly(all.getLast());
        assertThat(entry.getContainers(1).getClaims(0).getDevices(0).getPool()).isEqualTo("pool");
        assertThat(podResources(stub -> stub.list(empty)).getPodsList()).containsExactly(entry);
        assertThatThrownBy(
                        () -> podResources(stub -> stub.get(request.setNamespace("other").build())))
                .hasMessageEndingWith("in namespace other not found");
    }
}
