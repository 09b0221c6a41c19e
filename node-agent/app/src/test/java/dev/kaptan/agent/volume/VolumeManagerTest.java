package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.UID;
import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.agent.csi.CsiNodeFixture;
import dev.kaptan.agent.image.ImageOwnership;
import dev.kaptan.agent.image.ImagePullRecords;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.image.LocalImageSource;
import dev.kaptan.agent.node.HostMemory;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.reference.TokenSource;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjectionBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class VolumeManagerTest {
    private static final PodAddresses ADDRESSES =
            new PodAddresses(List.of("192.168.0.1"), List.of("10.0.0.9"));

    @TempDir Path data;
    private final Map<String, ConfigMap> maps = new HashMap<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final List<String> created = new ArrayList<>();
    private int tokens;
    private PodDirectories directories;
    private VolumeManager volumes;

    @BeforeEach
    void setUp() {
        directories = new PodDirectories(data);
        var configSource =
                new ConfigMapAndSecretSource() {
                    @Override
                    public ConfigMap configMap(String namespace, String name) {
                        return maps.get(name);
                    }

                    @Override
                    public Secret secret(String namespace, String name) {
                        return null;
                    }
                };
        InstantSource clock = () -> now;
        TokenSource source =
                (pod, audience, seconds) ->
                        new TokenSource.ServiceAccountToken(
                                "t" + ++tokens, now, now.plusSeconds(seconds));
        volumes =
                new VolumeManager(
                        directories,
                        configSource,
                        uid -> configSource,
                        new VolumeBackends(
                                new ResourceFieldResolver(Map::of),
                                new ProjectedTokenCache(source, clock),
                                new CertificateProjector(new FakeCertificateSource(), clock),
                                new FakePersistentVolumeReader(),
                                new CsiNodeFixture(data.resolve("kubelet")).volumes(),
                                images(configSource, clock)),
                        (type, took, succeeded) -> created.add(type + " " + succeeded));
    }

    private ImageVolumeStore images(ConfigMapAndSecretSource configSource, InstantSource clock) {
        var runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(), spec -> SimulatedBehavior.runsForever());
        var pulled = new ImageOwnership(data, false);
        return new ImageVolumeStore(
                runtime,
                new ImagePuller(
                        runtime,
                        configSource,
                        pulled,
                        new ImagePullRecords(runtime, data.resolve("image-pulls")),
                        LocalImageSource.NONE,
                        clock),
                directories,
                data.resolve("images"),
                any -> true);
    }

    /** Mounts would outlive the test. */
    @AfterEach
    void remove() {
        volumes.remove(UID);
    }

    private static Pod with(Volume... volumes) {
        return new PodBuilder(pod("Always", container("a")))
                .editMetadata()
                .addToLabels("app", "x")
                .endMetadata()
                .editSpec()
                .withVolumes(volumes)
                .endSpec()
                .build();
    }

    private static VolumeBuilder volume() {
        return new VolumeBuilder().withName("v");
    }

    private Path dir(Pod pod) {
        return volumes.path(pod, pod.getSpec().getVolumes().getFirst());
    }

    @Test
    void updatesFilesWhenAConfigMapChanges() throws Exception {
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        var pod = with(volume().withNewConfigMap().withName("cm").endConfigMap().build());
        volumes.prepare(pod, ADDRESSES);
        assertThat(Files.readString(dir(pod).resolve("k"))).isEqualTo("1");
        maps.put("cm", new ConfigMapBuilder().addToData("k", "2").build());
        volumes.prepare(pod, ADDRESSES);
        assertThat(Files.readString(dir(pod).resolve("k"))).isEqualTo("2");
    }

    @Test
    void findsDevicesOfTheHostByTheirType() {
        var character = volume().withNewHostPath("/dev/null", "CharDevice").build();
        volumes.prepare(with(character), ADDRESSES);
        assertThat(dir(with(character))).isEqualTo(Path.of("/dev/null"));
        var block = with(volume().withNewHostPath("/dev/null", "BlockDevice").build());
        assertThatThrownBy(() -> volumes.prepare(block, ADDRESSES))
                .hasMessage("hostPath type check failed: /dev/null is not a block device");
    }

    @Test
    void aRunningPodSeesConfigMapChanges() throws Exception {
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        var pod = with(volume().withNewConfigMap().withName("cm").endConfigMap().build());
        volumes.refresh(pod, ADDRESSES);
        maps.put("cm", new ConfigMapBuilder().addToData("k", "2").build());
        volumes.refresh(pod, ADDRESSES);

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
        volumes.prepare(pod, ADDRESSES);
        maps.remove("a");
        maps.put("b", new ConfigMapBuilder().addToData("k", "2").build());
        assertThatThrownBy(() -> volumes.refresh(pod, ADDRESSES))
                .isInstanceOf(VolumeException.class)
                .hasMessageContaining("configmap \"a\" not found");
        var last = volumes.path(pod, pod.getSpec().getVolumes().getLast());
        assertThat(last.resolve("k")).hasContent("2");
    }

    @Test
    void reportsWhichVolumeFailedAndWhy() {
        var pod = with(volume().withNewConfigMap().withName("none").endConfigMap().build());
        assertThatThrownBy(() -> volumes.prepare(pod, ADDRESSES))
                .hasMessage(
                        "MountVolume.SetUp failed for volume \"v\" : configmap \"none\" not found");
        assertThat(created).containsExactly("kubernetes.io/configmap false");
        var git = with(volume().withNewGitRepo().withRepository("r").endGitRepo().build());
        assertThatThrownBy(() -> volumes.prepare(git, ADDRESSES))
                .hasMessageContaining("not supported by this node");
        var driver = with(volume().withNewCsi().withDriver("d.example").endCsi().build());
        assertThatThrownBy(() -> volumes.prepare(driver, ADDRESSES))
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
        volumes.prepare(pod, ADDRESSES);
        now = now.plusSeconds(800);
        volumes.prepare(pod, ADDRESSES);
        assertThat(Files.readString(dir(pod).resolve("token"))).isEqualTo("t1");
        now = now.plusSeconds(1);
        volumes.prepare(pod, ADDRESSES);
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
        volumes.prepare(pod, ADDRESSES);
        assertThat(Files.readString(dir(pod).resolve("labels"))).isEqualTo("app=\"x\"");
    }

    @Test
    void keepsWhatAnEmptyDirHoldsUntilThePodIsRemoved() throws Exception {
        var pod = with(volume().withNewEmptyDir().endEmptyDir().build());
        volumes.prepare(pod, ADDRESSES);
        Files.writeString(dir(pod).resolve("f"), "kept");
        volumes.prepare(pod, ADDRESSES);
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
        volumes.prepare(pod, ADDRESSES);
        assertThat(permissions(dir(pod))).isEqualTo("0:0 1777");
    }

    @Test
    void anEmptyDirInMemoryWithoutLimitsCanHoldTheHostsMemory() throws Exception {
        assumeRoot();
        var pod = with(volume().withNewEmptyDir().withMedium("Memory").endEmptyDir().build());
        volumes.prepare(pod, ADDRESSES);
        assertThat(Files.getFileStore(dir(pod)).getTotalSpace()).isEqualTo(HostMemory.bytes());
    }

    @Test
    void checksTheTypeOfAHostPath() throws Exception {
        var file = Files.createFile(data.resolve("file"));
        var wrong = with(volume().withNewHostPath(file.toString(), "Directory").build());
        assertThatThrownBy(() -> volumes.prepare(wrong, ADDRESSES))
                .hasMessageContaining("hostPath type check failed");
        var created = data.resolve("made/here");
        volumes.prepare(
                with(volume().withNewHostPath(created.toString(), "DirectoryOrCreate").build()),
                ADDRESSES);
        assertThat(created).isDirectory();
    }

    @Test
    void keepsPermissionsThatContainersSetOnTheirFiles() throws Exception {
        assumeRoot();
        var pod = with(volume().withNewEmptyDir().endEmptyDir().build());
        pod.getSpec().setSecurityContext(new PodSecurityContextBuilder().withFsGroup(7L).build());
        volumes.prepare(pod, ADDRESSES);
        assertThat(permissions(dir(pod))).isEqualTo("0:7 2777");
        var database = Files.createDirectory(dir(pod).resolve("database"));
        AtomicWriter.setMode(database, 0700);
        volumes.prepare(pod, ADDRESSES);
        assertThat(permissions(database)).endsWith(" 700");
    }

    @Test
    void grantsTheGroupReadOnlyAccessToApiContent() throws Exception {
        assumeRoot();
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        var source = volume().withNewConfigMap().withName("cm").withDefaultMode(0400);
        var pod = with(source.endConfigMap().build());
        pod.getSpec().setSecurityContext(new PodSecurityContextBuilder().withFsGroup(7L).build());
        volumes.prepare(pod, ADDRESSES);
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
        volumes.prepare(pod, ADDRESSES);
        return permissions(dir(pod).resolve("token"));
    }

    private static void assumeRoot() throws Exception {
        assumeThat(Files.getAttribute(Path.of("/proc/self"), "unix:uid")).isEqualTo(0);
    }

    private static String permissions(Path path) throws Exception {
        var all = Files.readAttributes(path, "unix:uid,gid,mode");
        return "%s:%s %o"
                .formatted(all.get("uid"), all.get("gid"), (Integer) all.get("mode") & 07777);
    }

    private Mount mount(Pod pod, String subPath) {
        volumes.prepare(pod, ADDRESSES);
        var dns = new ClusterDnsSettings(List.of(), "cluster.local");
        var files = new KubeletManagedFileWriter(directories, Path.of("/etc"), () -> dns);
        var mounts =
                new ContainerMountResolver(
                        volumes,
                        directories,
                        files,
                        new RecursiveReadOnlyResolver(
                                () -> InMemoryContainerRuntime.runtimeInfo("old", 1, 1),
                                name -> name),
                        () -> true);
        pod.getSpec()
                .getContainers()
                .getFirst()
                .setVolumeMounts(
                        List.of(
                                new VolumeMountBuilder()
                                        .withName("v")
                                        .withMountPath("/m")
                                        .withSubPathExpr(subPath)
                                        .build()));
        var container = PodContainer.mainContainers(pod).getFirst();
        return mounts.of(pod, container, 0, Map.of("NAME", "n")).getFirst();
    }

    @Test
    void mountsASubPathAndCreatesMissingDirectories() throws Exception {
        var pod = with(volume().withNewEmptyDir().endEmptyDir().build());
        var mount = mount(pod, "deep/$(NAME)");
        assertThat(mount.containerPath()).isEqualTo("/m");
        Files.writeString(Path.of(mount.hostPath()).resolve("f"), "there");
        assertThat(dir(pod).resolve("deep/n/f")).hasContent("there");
        assertThat(Files.getPosixFilePermissions(dir(pod).resolve("deep"))).hasSize(9);
        Files.createSymbolicLink(dir(pod).resolve("link"), Path.of("deep"));
        assertThat(Path.of(mount(pod, "link/n/f").hostPath())).hasContent("there");
        mount(pod, "link/new");
        assertThat(dir(pod).resolve("deep/new")).isDirectory();
    }

    /** Charts mount single files of ConfigMaps that users may omit. */
    @Test
    void mountsAnEmptyDirectoryForAKeyThatIsMissing() {
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        var pod = with(volume().withNewConfigMap().withName("cm").endConfigMap().build());
        assertThat(Path.of(mount(pod, "other").hostPath())).isEmptyDirectory();
    }

    @Test
    void mountsNothingOutsideItsVolume() throws Exception {
        var pod = with(volume().withNewEmptyDir().endEmptyDir().build());
        volumes.prepare(pod, ADDRESSES);
        var outside = Files.createDirectory(data.resolve("outside"));
        Files.createSymbolicLink(dir(pod).resolve("out"), outside);
        Files.createSymbolicLink(dir(pod).resolve("nowhere"), data.resolve("not-there"));
        for (var subPath : List.of("../../..", "/etc", "out", "out/made", "nowhere", "nowhere/x")) {
            assertThatThrownBy(() -> mount(pod, subPath))
                    .as(subPath)
                    .isInstanceOf(PodConfigException.class);
        }
        assertThat(outside).isEmptyDirectory();
        assertThat(data.resolve("not-there")).doesNotExist();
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
        var pod =
                new PodBuilder()
                        .withNewMetadata()
                        .withNamespace("n")
                        .withUid(UID)
                        .endMetadata()
                        .withNewSpec()
                        .withVolumes(shown)
                        .endSpec()
                        .build();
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
