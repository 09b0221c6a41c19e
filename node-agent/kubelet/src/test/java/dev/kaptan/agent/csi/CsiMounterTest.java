package dev.kaptan.agent.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.volume.CsiVolumeNames;
import dev.kaptan.csi.api.Csi.NodeExpandVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeGetVolumeStatsRequest;
import dev.kaptan.csi.api.Csi.NodePublishVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeStageVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeUnpublishVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeUnstageVolumeRequest;
import dev.kaptan.csi.driver.FakeCsiNodeService;
import dev.kaptan.service.Sha256;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.storage.CSIDriverBuilder;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpecBuilder;
import io.grpc.Status;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Tests the driver calls for Pod volumes and the files that remain afterwards. */
class CsiMounterTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String NAME = "directory.example";
    private static final String OTHER = "99999999-2222-3333-4444-555555555555";

    @TempDir Path directory;
    private CsiNodeFixture world;
    private FakeCsiNodeService driver;
    private CsiMounter volumes;

    @BeforeEach
    void registerADriverThatAttachesNothing() throws Exception {
        world = new CsiNodeFixture(directory.resolve("kubelet"));
        driver = world.directories("id-1");
        rules(spec -> spec.withAttachRequired(false));
        register(NAME, driver);
        volumes = world.volumes();
    }

    private void register(String name, FakeCsiNodeService served) throws Exception {
        var started = world.start(name, served);
        world.watch().poll();
        assertThat(started.awaitRegistrationStatus().getPluginRegistered()).isTrue();
    }

    private void rules(UnaryOperator<CSIDriverSpecBuilder> rules) {
        world.api.drivers.put(
                NAME,
                new CSIDriverBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .endMetadata()
                        .withSpec(rules.apply(new CSIDriverSpecBuilder()).build())
                        .build());
    }

    @AfterEach
    void close() throws Exception {
        world.close();
    }

    private static Pod pod(String uid) {
        return new PodBuilder(TestPods.pod("Always", TestPods.container("a")))
                .editMetadata()
                .withUid(uid)
                .endMetadata()
                .build();
    }

    private static PersistentVolume volume(String handle) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName("pv-" + handle)
                .endMetadata()
                .withNewSpec()
                .addToCapacity("storage", new Quantity("2Gi"))
                .withAccessModes("ReadWriteOnce")
                .withNewCsi()
                .withDriver(NAME)
                .withVolumeHandle(handle)
                .withFsType("ext4")
                .endCsi()
                .endSpec()
                .build();
    }

    private static CsiVolume claimed(String uid, String handle) {
        return CsiVolume.of(pod(uid), volume(handle), false);
    }

    private <T extends com.google.protobuf.Message> int count(Class<T> request) {
        return driver.requests(request).size();
    }

    private List<Path> leftovers() throws IOException {
        var found = new ArrayList<Path>();
        for (var part : List.of("pods", "plugins/kubernetes.io/csi/" + NAME)) {
            var place = world.root.resolve(part);
            if (Files.exists(place)) {
                try (var files = Files.list(place)) {
                    found.addAll(files.toList());
                }
            }
        }
        return found;
    }

    @Test
    void stagesOnceForAllPodsAndCleansUpAfterTheLast() throws Exception {
        volumes.publish(claimed(TestPods.UID, "h"), null);
        volumes.publish(claimed(OTHER, "h"), null);
        volumes.publish(claimed(TestPods.UID, "h"), null);
        assertThat(count(NodeStageVolumeRequest.class)).isEqualTo(1);
        assertThat(count(NodePublishVolumeRequest.class)).isEqualTo(2);
        var published = driver.requests(NodePublishVolumeRequest.class).getFirst();
        assertThat(published.getTargetPath())
                .isEqualTo(
                        "/var/lib/kubelet/pods/%s/volumes/kubernetes.io~csi/pv-h/mount"
                                .formatted(TestPods.UID));
        assertThat(published.getStagingTargetPath())
                .isEqualTo(
                        "/var/lib/kubelet/plugins/kubernetes.io/csi/%s/%s/globalmount"
                                .formatted(NAME, Sha256.hex("h")));
        Files.writeString(driver.directory("h").resolve("f"), "data");
        assertThat(volumes.path(TestPods.UID, "pv-h").resolve("f")).hasContent("data");

        volumes.release(TestPods.UID);
        assertThat(count(NodeUnstageVolumeRequest.class)).as("another Pod uses it").isZero();
        volumes.release(OTHER);
        volumes.release(OTHER);
        assertThat(count(NodeUnpublishVolumeRequest.class)).isEqualTo(2);
        assertThat(count(NodeUnstageVolumeRequest.class)).isEqualTo(1);
        assertThat(leftovers()).isEmpty();
        assertThat(driver.directory("h").resolve("f")).hasContent("data");
    }

    @Test
    void requestsBlockAccessForABlockVolume() throws Exception {
        var block = volume("h");
        block.getSpec().setVolumeMode("Block");
        volumes.publish(CsiVolume.of(pod(TestPods.UID), block, false), null);
        var staged = driver.requests(NodeStageVolumeRequest.class).getFirst().getVolumeCapability();
        assertThat(staged.hasBlock()).isTrue();
        assertThat(staged.hasMount()).isFalse();
        assertThat(driver.requests(NodePublishVolumeRequest.class).getFirst().getVolumeCapability())
                .isEqualTo(staged);
        volumes.release(TestPods.UID);
        assertThat(leftovers()).isEmpty();
    }

    @Test
    void readsVolumeStatsFromTheDriver() throws Exception {
        var volume = claimed(TestPods.UID, "h");
        assertThat(volumes.stats(volumes.path(TestPods.UID, "pv-h"))).as("not published").isNull();
        volumes.publish(volume, null);
        Files.write(driver.directory("h").resolve("f"), new byte[300]);
        assertThat(volumes.stats(volumes.path(TestPods.UID, "pv-h")))
                .isEqualTo(new VolumeStats(700L, 1000L, 300L, null, null, null));
        var requested = driver.requests(NodeGetVolumeStatsRequest.class).getFirst();
        assertThat(requested.getVolumePath())
                .startsWith("/var/lib/kubelet/pods/")
                .endsWith("/mount");
        assertThat(requested.getStagingTargetPath()).endsWith("/globalmount");

        driver.hangOn(NodeGetVolumeStatsRequest.class);
        var hanging =
                Thread.ofVirtual()
                        .start(() ->
                                assertThatThrownBy(
                                        () -> volumes.stats(volumes.path(TestPods.UID, "pv-h"))));
        Polling.await(SOON).until(() -> count(NodeGetVolumeStatsRequest.class) == 2);
        volumes.release(TestPods.UID);
        assertThat(leftovers()).as("the question keeps nothing from being given back").isEmpty();
        hanging.interrupt();

        var silent = world.directories("id-1").withoutStats();
        register(NAME, silent);
        volumes.publish(volume, null);
        assertThat(volumes.stats(volumes.path(TestPods.UID, "pv-h"))).isNull();
        assertThat(silent.requests(NodeGetVolumeStatsRequest.class)).isEmpty();
    }

    @Test
    void restartedAgentNeitherRepeatsNorLosesOperations() throws Exception {
        volumes.publish(claimed(TestPods.UID, "h"), null);
        var next = world.volumes();
        next.publish(claimed(TestPods.UID, "h"), null);
        assertThat(count(NodeStageVolumeRequest.class)).isEqualTo(1);
        assertThat(count(NodePublishVolumeRequest.class)).isEqualTo(1);
        next.release(TestPods.UID);
        assertThat(driver.staged()).isEmpty();
        assertThat(leftovers()).isEmpty();
    }

    /** Also when the setting is dropped: volumes in the old directory would never be unmounted. */
    @Test
    void keepsTheKubeletDirectoryWhileItContainsVolumes() throws Exception {
        var data = directory.resolve("agent");
        var other = directory.resolve("other");
        assertThat(KubeletDirectorySelector.select(data, other).contains(other)).isTrue();
        assertThat(KubeletDirectorySelector.select(data, world.root).contains(world.root)).isTrue();
        volumes.publish(claimed(TestPods.UID, "h"), null);
        for (var setting : Arrays.asList(null, other, null)) {
            var kept = KubeletDirectorySelector.select(data, setting);
            assertThat(kept.contains(world.root)).isTrue();
            assertThat(kept.published()).hasSize(1);
        }
        volumes.release(TestPods.UID);
        assertThat(KubeletDirectorySelector.select(data, null).contains(data.resolve("kubelet")))
                .isTrue();
    }

    @Test
    void cleansUpAfterAFailedDriverCall() throws Exception {
        driver.failOn(NodePublishVolumeRequest.class, Status.INTERNAL.withDescription("no luck"));
        assertThatThrownBy(() -> volumes.publish(claimed(TestPods.UID, "h"), null))
                .hasMessage("rpc error: code = Internal desc = no luck");
        assertThat(driver.staged()).containsExactly("h");
        world.volumes().release(TestPods.UID);
        assertThat(count(NodeUnpublishVolumeRequest.class)).isEqualTo(1);
        assertThat(driver.staged()).isEmpty();
        assertThat(leftovers()).isEmpty();
    }

    @Test
    void publishesAgainAfterAReboot() throws Exception {
        volumes.publish(claimed(TestPods.UID, "h"), null);
        world.boot = "boot-2";
        world.volumes().publish(claimed(TestPods.UID, "h"), null);
        assertThat(count(NodeStageVolumeRequest.class)).isEqualTo(2);
        assertThat(count(NodePublishVolumeRequest.class)).isEqualTo(2);
    }

    @Test
    void delaysRemovalForAMissingDriverUnlessNothingCanRemain() throws Exception {
        volumes.publish(claimed(TestPods.UID, "h"), null);
        var away = world.drivers.find(NAME);
        world.drivers.remove(away);
        assertThatThrownBy(() -> volumes.release(TestPods.UID))
                .hasMessage(
                        "driver name directory.example not found in the list of registered CSI"
                                + " drivers");
        assertThat(leftovers()).isNotEmpty();
        world.boot = "boot-2";
        world.volumes().release(TestPods.UID);
        assertThat(leftovers()).isEmpty();
    }

    @Test
    void hangingDriverBlocksOnlyItsOwnVolumes() throws Exception {
        var other = world.directories("id-1");
        world.api.drivers.put("other.example", world.api.drivers.get(NAME));
        register("other.example", other);
        driver.hangOn(NodeStageVolumeRequest.class);
        var stuck =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                volumes.publish(claimed(TestPods.UID, "h"), null);
                            } catch (IOException interrupted) {
                                // simulates agent shutdown
                            }
                        });
        Polling.await(SOON).until(() -> count(NodeStageVolumeRequest.class) > 0);
        var free = volume("h");
        free.getSpec().getCsi().setDriver("other.example");
        volumes.publish(CsiVolume.of(pod(OTHER), free, false), null);
        assertThat(other.requests(NodePublishVolumeRequest.class)).hasSize(1);
        assertThat(stuck.isAlive()).isTrue();
        stuck.interrupt();
        stuck.join();
    }

    @Test
    void waitsForAttachmentAndReportsVolumesInUse() throws Exception {
        rules(spec -> spec.withAttachRequired(true));
        var waiting =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                volumes.publish(claimed(TestPods.UID, "h"), null);
                            } catch (IOException e) {
                                throw new IllegalStateException(e);
                            }
                        });
        var name = CsiVolumeNames.inStatus(NAME, "h");
        Polling.await(SOON)
                .until(() -> world.api.node().getStatus().getVolumesInUse().contains(name));
        assertThat(count(NodeStageVolumeRequest.class)).isZero();
        world.api.attach(NAME, "h");
        waiting.join();
        assertThat(driver.requests(NodeStageVolumeRequest.class).getFirst().getPublishContextMap())
                .containsEntry("device", "/dev/x");
        volumes.release(TestPods.UID);
        assertThat(world.api.node().getStatus().getVolumesInUse()).isEmpty();
    }

    @Test
    void passesPodInfoForInlineVolumes() throws Exception {
        rules(spec ->
                spec.withPodInfoOnMount(true)
                        .withVolumeLifecycleModes("Ephemeral")
                        .withRequiresRepublish(true)
                        .addNewTokenRequest("vault", 600L));
        world.secrets.put("ns/s", new SecretBuilder().addToData("user", "bWU=").build());
        var inline =
                new VolumeBuilder()
                        .withName("v")
                        .withNewCsi()
                        .withDriver(NAME)
                        .addToVolumeAttributes("size", "1")
                        .withNewNodePublishSecretRef("s")
                        .endCsi()
                        .build();
        var volume = CsiVolume.inline(pod(TestPods.UID), inline);
        volumes.publish(volume, null);
        volumes.republish(volume);
        assertThat(count(NodeStageVolumeRequest.class)).isZero();
        assertThat(driver.requests(NodePublishVolumeRequest.class)).hasSize(2);
        var requested = driver.requests(NodePublishVolumeRequest.class).getFirst();
        assertThat(requested.getVolumeId())
                .isEqualTo(CsiVolumeNames.inlineHandle(TestPods.UID, "v"));
        assertThat(requested.getSecretsMap()).isEqualTo(Map.of("user", "me"));
        assertThat(requested.getVolumeContextMap())
                .containsEntry("size", "1")
                .containsEntry("csi.storage.k8s.io/ephemeral", "true")
                .containsEntry("csi.storage.k8s.io/pod.uid", TestPods.UID)
                .containsEntry(
                        "csi.storage.k8s.io/serviceAccount.tokens",
                        "{\"vault\":{\"expirationTimestamp\":\"1970-01-01T00:00:00Z\",\"token\":\"token"
                            + " of vault\"}}");
        assertThatThrownBy(() -> volumes.publish(claimed(OTHER, "h"), null))
                .hasMessage(
                        "volume mode \"Persistent\" not supported by driver directory.example (only"
                                + " supports [Ephemeral])");
        volumes.release(TestPods.UID);
        assertThat(leftovers()).isEmpty();
    }

    @Test
    void expandsTheFileSystemOfAClaimWithAPendingResize() throws Exception {
        var claim =
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("c")
                        .endMetadata()
                        .withNewStatus()
                        .addToCapacity("storage", new Quantity("1Gi"))
                        .addNewCondition()
                        .withType("FileSystemResizePending")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build();
        var volume = claimed(TestPods.UID, "h");
        volumes.publish(volume, null);
        volumes.expand(volume, volume("h"), claim);
        var requested = driver.requests(NodeExpandVolumeRequest.class).getFirst();
        assertThat(requested.getCapacityRange().getRequiredBytes()).isEqualTo(2L << 30);
        assertThat(world.api.claim.getStatus().getCapacity())
                .containsEntry("storage", new Quantity("2Gi"));
        assertThat(world.api.claim.getStatus().getConditions()).isEmpty();
        assertThat(world.api.events)
                .containsExactly(
                        "FileSystemResizeSuccessful: MountVolume.NodeExpandVolume succeeded for"
                                + " volume \"pv-h\" n1");
        volumes.expand(volume, volume("h"), world.api.claim);
        assertThat(count(NodeExpandVolumeRequest.class)).isEqualTo(1);
    }

    @Test
    void appliesFsGroupAccordingToTheDriversPolicy() throws Exception {
        var taken = new ArrayList<Path>();
        var group =
                new VolumeOwnershipChanger() {
                    @Override
                    public int group() {
                        return 7;
                    }

                    @Override
                    public void apply(Path volume) {
                        taken.add(volume);
                    }
                };
        volumes.publish(claimed(TestPods.UID, "h"), group);
        assertThat(taken).containsExactly(volumes.path(TestPods.UID, "pv-h"));
        rules(spec -> spec.withAttachRequired(false).withFsGroupPolicy("None"));
        volumes.publish(claimed(OTHER, "h"), group);
        assertThat(taken).hasSize(1);
    }
}
