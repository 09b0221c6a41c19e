package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.UID;
import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.node.HostMemory;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjectionBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class VolumeManagerTest extends VolumeManagerFixture {

    @Test
    void updatesFilesWhenAConfigMapChanges() throws Exception {
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        var pod = with(volume().withNewConfigMap().withName("cm").endConfigMap().build());
        prepare(pod);
        assertThat(Files.readString(dir(pod).resolve("k"))).isEqualTo("1");
        maps.put("cm", new ConfigMapBuilder().addToData("k", "2").build());
        prepare(pod);
        assertThat(Files.readString(dir(pod).resolve("k"))).isEqualTo("2");
    }

    @Test
    void findsDevicesOfTheHostByTheirType() {
        var character = volume().withNewHostPath("/dev/null", "CharDevice").build();
        prepare(with(character));
        assertThat(dir(with(character))).isEqualTo(Path.of("/dev/null"));
        volumes.remove(UID);
        var block = with(volume().withNewHostPath("/dev/null", "BlockDevice").build());
        assertThatThrownBy(() -> prepare(block))
                .hasMessage(
                        "MountVolume.SetUp failed for volume \"v\" : hostPath type check failed:"
                                + " /dev/null is not a block device, it's a CharDevice");
    }

    @Test
    void aRunningPodSeesConfigMapChanges() throws Exception {
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        var pod = with(volume().withNewConfigMap().withName("cm").endConfigMap().build());
        refresh(pod);
        maps.put("cm", new ConfigMapBuilder().addToData("k", "2").build());
        refresh(pod);

        assertThat(Files.readString(dir(pod).resolve("k"))).isEqualTo("2");
    }

    /** The last volume is usually the service account token. */
    @Test
    void aFailingVolumeDoesNotBlockOthersOfARunningPod() throws Exception {
        maps.put("a", new ConfigMapBuilder().addToData("k", "1").build());
        maps.put("b", new ConfigMapBuilder().addToData("k", "1").build());
        var pod =
                with(
                        volume().withNewConfigMap().withName("a").endConfigMap().build(),
                        volume().withName("w")
                                .withNewConfigMap()
                                .withName("b")
                                .endConfigMap()
                                .build());
        prepare(pod);
        maps.remove("a");
        maps.put("b", new ConfigMapBuilder().addToData("k", "2").build());
        assertThatThrownBy(() -> refresh(pod))
                .isInstanceOf(VolumeException.class)
                .hasMessageContaining("configmap \"a\" not found");
        var last = volumes.path(pod, pod.getSpec().getVolumes().getLast());
        assertThat(last.resolve("k")).hasContent("2");
    }

    @Test
    void reportsWhichVolumeFailedAndWhy() {
        var pod = with(volume().withNewConfigMap().withName("none").endConfigMap().build());
        assertThatThrownBy(() -> prepare(pod))
                .hasMessage(
                        "MountVolume.SetUp failed for volume \"v\" : configmap \"none\" not found");
        assertThat(created).containsExactly("kubernetes.io/configmap false");
        var git = with(volume().withNewGitRepo().withRepository("r").endGitRepo().build());
        assertThatThrownBy(() -> prepare(git)).hasMessageContaining("not supported by this node");
        var driver = with(volume().withNewCsi().withDriver("d.example").endCsi().build());
        assertThatThrownBy(() -> prepare(driver))
                .hasMessage(
                        "MountVolume.SetUp failed for volume \"v\" : driver name d.example not"
                                + " found in the list of registered CSI drivers");
    }

    @Test
    void renewsATokenAtFourFifthsOfItsLife() throws Exception {
        var pod =
                with(
                        volume().withNewProjected()
                                .addNewSource()
                                .withServiceAccountToken(
                                        new ServiceAccountTokenProjectionBuilder()
                                                .withExpirationSeconds(1000L)
                                                .withPath("token")
                                                .build())
                                .endSource()
                                .endProjected()
                                .build());
        prepare(pod);
        now = now.plusSeconds(800);
        prepare(pod);
        assertThat(Files.readString(dir(pod).resolve("token"))).isEqualTo("t1");
        now = now.plusSeconds(1);
        prepare(pod);
        assertThat(Files.readString(dir(pod).resolve("token"))).isEqualTo("t2");
    }

    @Test
    void writesFieldsOfThePod() throws Exception {
        var pod =
                with(
                        volume().withNewDownwardAPI()
                                .addNewItem()
                                .withPath("labels")
                                .withNewFieldRef("v1", "metadata.labels")
                                .endItem()
                                .endDownwardAPI()
                                .build());
        prepare(pod);
        assertThat(Files.readString(dir(pod).resolve("labels"))).isEqualTo("app=\"x\"");
    }

    @Test
    void keepsWhatAnEmptyDirHoldsUntilThePodIsRemoved() throws Exception {
        var pod = with(volume().withNewEmptyDir().endEmptyDir().build());
        prepare(pod);
        Files.writeString(dir(pod).resolve("f"), "kept");
        prepare(pod);
        assertThat(dir(pod).resolve("f")).hasContent("kept");
        assertThat(volumes.owns(UID)).isTrue();
        assertThat(volumes.uids()).containsExactly(UID);
        volumes.remove(UID);
        assertThat(volumes.owns(UID)).isFalse();
    }

    @Test
    void anEmptyDirInMemoryKeepsTheStickyBitOfTmpfs() throws Exception {
        assumeRoot();
        var pod = with(volume().withNewEmptyDir().withMedium("Memory").endEmptyDir().build());
        prepare(pod);
        assertThat(permissions(dir(pod))).isEqualTo("0:0 1777");
    }

    @Test
    void anEmptyDirInMemoryWithoutLimitsCanHoldTheHostsMemory() throws Exception {
        assumeRoot();
        var pod = with(volume().withNewEmptyDir().withMedium("Memory").endEmptyDir().build());
        prepare(pod);
        assertThat(Files.getFileStore(dir(pod)).getTotalSpace()).isEqualTo(HostMemory.bytes());
    }

    @Test
    void checksTheTypeOfAHostPath() throws Exception {
        var file = Files.createFile(data.resolve("file"));
        var wrong = with(volume().withNewHostPath(file.toString(), "Directory").build());
        assertThatThrownBy(() -> prepare(wrong)).hasMessageContaining("hostPath type check failed");
        var created = data.resolve("made/here");
        prepare(with(volume().withNewHostPath(created.toString(), "DirectoryOrCreate").build()));
        assertThat(created).isDirectory();
    }

    @Test
    void keepsPermissionsThatContainersSetOnTheirFiles() throws Exception {
        assumeRoot();
        var pod = with(volume().withNewEmptyDir().endEmptyDir().build());
        pod.getSpec().setSecurityContext(new PodSecurityContextBuilder().withFsGroup(7L).build());
        prepare(pod);
        assertThat(permissions(dir(pod))).isEqualTo("0:7 2777");
        var database = Files.createDirectory(dir(pod).resolve("database"));
        AtomicWriter.setMode(database, 0700);
        prepare(pod);
        assertThat(permissions(database)).endsWith(" 700");
    }

    @Test
    void grantsTheGroupReadOnlyAccessToApiContent() throws Exception {
        assumeRoot();
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        var source = volume().withNewConfigMap().withName("cm").withDefaultMode(0400);
        var pod = with(source.endConfigMap().build());
        pod.getSpec().setSecurityContext(new PodSecurityContextBuilder().withFsGroup(7L).build());
        prepare(pod);
        assertThat(permissions(dir(pod).resolve("k"))).isEqualTo("0:7 440");
        assertThat(permissions(dir(pod).resolve("..data/"))).isEqualTo("0:7 2755");
    }

    @Test
    void givesATokenToTheUserOfAllContainers() throws Exception {
        assumeRoot();
        var source = new ServiceAccountTokenProjectionBuilder().withPath("token").build();
        var projected =
                volume().withNewProjected()
                        .withDefaultMode(0440)
                        .addNewSource()
                        .withServiceAccountToken(source)
                        .endSource()
                        .endProjected()
                        .build();
        assertThat(tokenPermissions(with(projected), null)).isEqualTo("0:0 440");
        assertThat(tokenPermissions(with(projected), 1000L)).isEqualTo("1000:0 600");
        var two = with(projected);
        two.getSpec().getContainers().add(container("b"));
        two.getSpec()
                .getContainers()
                .getLast()
                .setSecurityContext(new SecurityContextBuilder().withRunAsUser(5L).build());
        assertThat(tokenPermissions(two, 1000L)).isEqualTo("0:0 440");
    }

    private String tokenPermissions(Pod pod, Long user) throws Exception {
        volumes.remove(UID);
        pod.getSpec()
                .setSecurityContext(new PodSecurityContextBuilder().withRunAsUser(user).build());
        prepare(pod);
        return permissions(dir(pod).resolve("token"));
    }

    @Test
    void detectsChangesOfAPodsVolumeSources() {
        var shown =
                new VolumeBuilder()
                        .withName("v")
                        .withNewProjected()
                        .addNewSource()
                        .withNewConfigMap()
                        .withName("m")
                        .endConfigMap()
                        .endSource()
                        .endProjected()
                        .build();
        var pod = with(shown);
        assertThat(volumes.sourceVersions(pod)).containsExactly("");
        maps.put("m", version("1"));
        assertThat(volumes.sourceVersions(pod)).containsExactly("1");
        maps.put("m", version("2"));
        assertThat(volumes.sourceVersions(pod)).containsExactly("2");
    }

    private static ConfigMap version(String version) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("m")
                .withResourceVersion(version)
                .endMetadata()
                .build();
    }

    /**
     * A container that enters each directory before creating the next can nest them without limit.
     */
    @Test
    void removesNothingOutsideThePodsDirectoryForAnyUid() throws Exception {
        Files.createDirectories(data.resolve("pods"));
        var others = Files.createDirectories(data.resolve("others"));
        for (var uid : List.of("../others", others.toString(), "..", ".", "")) {
            assertThat(volumes.owns(uid)).isFalse();
            assertThatThrownBy(() -> volumes.remove(uid))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(others).isDirectory();
    }

    @Test
    void removesTreesWithPathsBeyondTheSystemLimit() throws Exception {
        var pod = data.resolve("pods").resolve(UID);
        var name = "d".repeat(200);
        var trees = new Path[] {pod.resolve("volumes"), data.resolve("other")};
        var ends = new Path[2];
        for (int i = 0; i < trees.length; i++) {
            ends[i] = trees[i];
            for (int depth = 0; depth < 15; depth++) {
                ends[i] = ends[i].resolve(name);
            }
            Files.createDirectories(ends[i]);
        }
        Files.move(trees[1], ends[0].resolve("other"));
        volumes.remove(UID);
        assertThat(pod).doesNotExist();
    }
}
