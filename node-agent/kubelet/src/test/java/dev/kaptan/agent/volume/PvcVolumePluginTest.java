package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.agent.csi.CsiNodeFixture;
import dev.kaptan.agent.reference.PersistentVolumeReader;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.CSIPersistentVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NFSVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeDevice;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class PvcVolumePluginTest {
    @TempDir Path data;
    private final FakePersistentVolumeReader claims = new FakePersistentVolumeReader();
    private PvcVolumePlugin plugin;

    @BeforeEach
    void setUp() {
        plugin = plugin(claims);
    }

    private PvcVolumePlugin plugin(PersistentVolumeReader known) {
        return new PvcVolumePlugin(
                new PodDirectories(data),
                known,
                new CsiNodeFixture(data.resolve("kubelet")).volumes());
    }

    private static Pod with(Volume volume) {
        return new PodBuilder(pod("Always", container("a")))
                .editSpec()
                .withVolumes(volume)
                .endSpec()
                .build();
    }

    private static VolumeBuilder volume() {
        return new VolumeBuilder().withName("v");
    }

    private Path prepared(Pod pod) throws Exception {
        var volume = pod.getSpec().getVolumes().getFirst();
        var none =
                new dev.kaptan.agent.reference.ConfigMapAndSecretSource() {
                    @Override
                    public ConfigMap configMap(String namespace, String name) {
                        return null;
                    }

                    @Override
                    public Secret secret(String namespace, String name) {
                        return null;
                    }
                };
        plugin.prepare(
                new VolumeSetupContext(
                        pod,
                        volume,
                        new PodAddresses(List.of("192.168.0.1"), List.of("10.0.0.9")),
                        new ConfigMapAndSecretProjector(none, "default"),
                        false,
                        (reason, message) -> {}));
        return plugin.path(pod, volume);
    }

    @Test
    void exposesTheDirectoryThatTheClaimIsBoundTo() throws Exception {
        var directory = Files.createDirectory(data.resolve("disk"));
        claims.bound("c", directory.toString());
        var pod = with(volume().withNewPersistentVolumeClaim("c", false).build());
        assertThat(prepared(pod)).isEqualTo(directory);
        assertThat(
                        Files.readSymbolicLink(
                                new PodDirectories(data)
                                        .volume(
                                                pod.getMetadata().getUid(),
                                                "kubernetes.io~local-volume",
                                                "pv-c")))
                .isEqualTo(directory);
        claims.claims.clear();
        assertThat(prepared(pod)).as("while the API has nothing to say").isEqualTo(directory);
        assertThat(plugin.readOnly(pod.getSpec().getVolumes().getFirst())).isFalse();
        assertThat(plugin.readOnly(volume().withNewPersistentVolumeClaim("c", true).build()))
                .isTrue();
    }

    @Test
    void exposesABlockVolumeAsADevice() throws Exception {
        var device = data.resolve("disk");
        claims.bound("c", device.toString());
        claims.claims.get("c").getSpec().setVolumeMode("Block");
        claims.volumes.get("pv-c").getSpec().setVolumeMode("Block");
        var volume = volume().withNewPersistentVolumeClaim("c", false).build();
        var taken = container("a");
        taken.setVolumeDevices(List.of(new VolumeDevice("/dev/data", "v")));
        var pod = new PodBuilder(with(volume)).editSpec().withContainers(taken).endSpec().build();
        Files.createFile(device);
        assertThatThrownBy(() -> prepared(pod))
                .hasMessage(
                        "MountVolume.SetUp failed for volume \"pv-c\" : path \"%s\" is not a block device"
                                .formatted(device));
        Files.delete(device);
        var created = new ProcessBuilder("mknod", device.toString(), "b", "7", "0").start();
        assumeThat(created.waitFor()).as("only root may make devices").isZero();
        assertThat(prepared(pod)).isEqualTo(device);
        assertThat(plugin.stats(pod, volume)).as("nobody knows how full it is").isNull();

        var mounted = container("a");
        mounted.setVolumeMounts(
                List.of(new VolumeMountBuilder().withName("v").withMountPath("/data").build()));
        var other =
                new PodBuilder(with(volume))
                        .editMetadata()
                        .withUid("other")
                        .endMetadata()
                        .editSpec()
                        .withContainers(mounted)
                        .endSpec()
                        .build();
        assertThatThrownBy(() -> prepared(other))
                .hasMessageEndingWith(
                        "volume v has volumeMode Block, but is specified in volumeMounts");
        claims.claims.get("c").getSpec().setVolumeMode("Filesystem");
        assertThatThrownBy(() ->
                        prepared(
                                new PodBuilder(pod)
                                        .editMetadata()
                                        .withUid("third")
                                        .endMetadata()
                                        .build()))
                .hasMessageEndingWith(
                        "volume v has volumeMode Filesystem, but is specified in volumeDevices");
    }

    @Test
    void keepsTheDataWhenThePodIsRemoved() throws Exception {
        var directory = Files.createDirectory(data.resolve("disk"));
        Files.writeString(directory.resolve("f"), "kept");
        claims.bound("c", directory.toString());
        var pod = with(volume().withNewPersistentVolumeClaim("c", false).build());
        prepared(pod);
        dev.kaptan.runtime.host.FileTrees.delete(data.resolve("pods"));
        assertThat(directory.resolve("f")).hasContent("kept");
    }

    @Test
    void reportsWhatIsWrongWithAClaim() {
        var pod = with(volume().withNewPersistentVolumeClaim("c", false).build());
        assertThatThrownBy(() -> prepared(pod))
                .hasMessageEndingWith("persistentvolumeclaims \"c\" not found");
        claims.bound("c", data.resolve("gone").toString());
        assertThatThrownBy(() -> prepared(pod))
                .hasMessage(
                        "MountVolume.NewMounter initialization failed for volume \"pv-c\" : path \"%s\" does not exist"
                                .formatted(data.resolve("gone")));
        claims.volumes.get("pv-c").getSpec().getClaimRef().setUid("other");
        assertThatThrownBy(() -> prepared(pod)).hasMessageContaining("bound to a different claim");
        claims.claims.get("c").getStatus().setPhase("Pending");
        assertThatThrownBy(() -> prepared(pod))
                .hasMessage(
                        "Unable to attach or mount volumes: unmounted volumes=[v], unattached"
                                + " volumes=[], failed to process volumes=[v]: error processing PVC"
                                + " default/c: PVC is not bound");
    }

    @Test
    void rejectsAnEphemeralClaimOwnedByAnotherPod() throws Exception {
        var pod = with(volume().withNewEphemeral().endEphemeral().build());
        var name = pod.getMetadata().getName() + "-v";
        var directory = Files.createDirectory(data.resolve("disk"));
        claims.bound(name, directory.toString());
        assertThatThrownBy(() -> prepared(pod)).hasMessageContaining("pod is not owner");
        var owner = new io.fabric8.kubernetes.api.model.OwnerReference();
        owner.setUid(pod.getMetadata().getUid());
        claims.claims.get(name).getMetadata().setOwnerReferences(List.of(owner));
        assertThat(prepared(pod)).isEqualTo(directory);
    }

    @Test
    void aSimulatedNodeAcceptsAnyBoundVolume() {
        var checker = new VolumeReferenceChecker(null, claims, null);
        claims.bound("local", data.resolve("gone").toString());
        claims.bound("csi", data.resolve("gone").toString());
        var driven = claims.volumes.get("pv-csi").getSpec();
        driven.setLocal(null);
        driven.setCsi(new CSIPersistentVolumeSourceBuilder().withDriver("d.example").build());
        claims.bound("nfs", data.resolve("gone").toString());
        var served = claims.volumes.get("pv-nfs").getSpec();
        served.setLocal(null);
        served.setNfs(new NFSVolumeSource("/", false, "127.0.0.1"));
        claims.bound("block", data.resolve("gone").toString());
        claims.volumes.get("pv-block").getSpec().setVolumeMode("Block");
        for (var name : List.of("local", "csi", "nfs", "block")) {
            var volume = volume().withName(name).withNewPersistentVolumeClaim(name, false).build();
            checker.check(TestPods.mountingAll(with(volume)), (reason, message) -> {});
        }
        var missing = volume().withNewPersistentVolumeClaim("missing", false).build();
        checker.check(with(missing), (reason, message) -> {}); // unused
        assertThatThrownBy(() ->
                        checker.check(TestPods.mountingAll(with(missing)), (reason, message) -> {}))
                .hasMessageEndingWith("persistentvolumeclaims \"missing\" not found");
    }

    @Test
    void usesAClaimThatIsBeingDeletedOnlyWhileItIsProtected() throws Exception {
        claims.bound("c", data.toString());
        var claim = claims.claims.get("c").getMetadata();
        claim.setDeletionTimestamp("2026-01-01T00:00:00Z");
        var pod = with(volume().withNewPersistentVolumeClaim("c", false).build());
        assertThatThrownBy(() -> prepared(pod)).hasMessageEndingWith("PVC is being deleted");
        claim.setFinalizers(List.of("kubernetes.io/pvc-protection"));
        assertThat(prepared(pod)).isEqualTo(data);
    }

    @Test
    void addsTheGroupThatAVolumeIsAnnotatedWith() throws Exception {
        claims.bound("c", data.toString());
        claims.volumes
                .get("pv-c")
                .getMetadata()
                .setAnnotations(Map.of("pv.beta.kubernetes.io/gid", "4321"));
        var volume = volume().withNewPersistentVolumeClaim("c", false).build();
        prepared(with(volume));
        assertThat(plugin.supplementalGroups(with(volume), volume)).containsExactly(4321L);
    }
}
