package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The expected values are those of kubelet 1.34.3. */
class ContainerMountResolverTest extends VolumeManagerFixture {

    private List<Mount> mounts(Pod pod) {
        prepare(pod);
        var dns = new ClusterDnsSettings(List.of(), "cluster.local", List.of());
        var files = new KubeletManagedFileWriter(directories, Path.of("/etc"), () -> dns);
        var recursion =
                new RecursiveReadOnlyResolver(
                        () -> InMemoryContainerRuntime.runtimeInfo("old", 1, 1), name -> name);
        var env = Map.of("NAME", "n", "EMPTY", "", "ROOT", "/etc");
        return new ContainerMountResolver(volumes, directories, files, recursion, () -> true)
                .of(pod, PodContainer.mainContainers(pod).getFirst(), 0, env);
    }

    private Mount mount(Pod pod, String subPath) {
        var mount =
                new VolumeMountBuilder()
                        .withName("v")
                        .withMountPath("/m")
                        .withSubPathExpr(subPath)
                        .build();
        pod.getSpec().getContainers().getFirst().setVolumeMounts(List.of(mount));
        return mounts(pod).getFirst();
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
        prepare(pod);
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    teams/$(EMPTY)    | missing value for EMPTY
                    $(UNSET)/$(EMPTY) | missing value for EMPTY, UNSET
                    $(ROOT)           | error SubPath `/etc` must not be an absolute path
                    a/../$(NAME)      | unable to provision SubPath `a/../n`: must not contain '..'
                    out               | failed to prepare subPath for volumeMount "v" of container "a"
                    file/x            | failed to prepare subPath for volumeMount "v" of container "a"
                    dangling          | failed to prepare subPath for volumeMount "v" of container "a"
                    """)
    void rejectsASubPathInTheKubeletsWords(String subPath, String message) throws Exception {
        var pod = withSpec("volumes: [{name: v, emptyDir: {}}]");
        prepare(pod);
        Files.createSymbolicLink(dir(pod).resolve("out"), data);
        Files.createSymbolicLink(dir(pod).resolve("dangling"), Path.of("none"));
        Files.createFile(dir(pod).resolve("file"));
        assertThatThrownBy(() -> mount(pod, subPath)).hasMessage(message);
    }

    @Test
    void acceptsAnEscapedReference() {
        var pod = withSpec("volumes: [{name: v, emptyDir: {}}]");
        mount(pod, "$$(UNSET)");
        assertThat(dir(pod).resolve("$(UNSET)")).isDirectory();
    }

    @Test
    void theSubPathOfAKeyThatArrivesLaterStaysADirectory() {
        var pod = withSpec("volumes: [{name: v, configMap: {name: cm, optional: true}}]");
        mount(pod, "k");
        for (var key : List.of("other", "k")) {
            maps.put("cm", new ConfigMapBuilder().addToData(key, "1").build());
            refresh(pod);
        }
        assertThat(Path.of(mount(pod, "k").hostPath())).isEmptyDirectory();
    }

    @Test
    void aReadOnlyRootFileSystemIncludesResolvConfAndHostname() {
        var pod =
                withSpec(
                        "containers: [{name: a, securityContext: {readOnlyRootFilesystem: true}}]");
        assertThat(mounts(pod))
                .filteredOn(Mount::readOnly)
                .extracting(Mount::containerPath)
                .containsExactly("/etc/resolv.conf", "/etc/hostname");
    }
}
