package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class KubeletPodsViewTest {

    private static final String CLAIM = "u/volumes/kubernetes.io~local-volume/pv";

    @TempDir Path data;
    private PodDirectories directories;
    private KubeletDirectory kubelet;
    private Path disk;

    @BeforeEach
    void setUp() throws IOException {
        directories = new PodDirectories(data);
        kubelet = new KubeletDirectory(data.resolve("kubelet"));
        kubelet.create();
        disk = Files.createDirectory(data.resolve("disk"));
        assumeThat(HostMounts.mount("--bind", disk.toString(), disk.toString()))
                .as("only root may mount")
                .isNull();
        HostMounts.unmountBelow(disk);
        Files.writeString(disk.resolve("note"), "kept");
        var link = directories.all().resolve(CLAIM);
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, disk);
    }

    @AfterEach
    void unmount() throws IOException {
        HostMounts.detachBelow(data);
    }

    /** Each call stands for a restart of the agent. */
    private KubeletPodsView view() {
        return new KubeletPodsView(directories, kubelet);
    }

    private void startReader(String path, String propagation) {
        var reader = container("reader");
        reader.setVolumeMounts(
                List.of(
                        new VolumeMountBuilder()
                                .withName("v")
                                .withMountPropagation(propagation)
                                .build()));
        var volume = new VolumeBuilder().withName("v").withNewHostPath(path, null).build();
        view().startFor(
                        new PodBuilder(pod("Always", reader))
                                .editSpec()
                                .withVolumes(volume)
                                .endSpec()
                                .build(),
                        () -> List.of("u"));
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/kubelet/pods, HostToContainer, true",
        "/var/lib/kubelet/, , true",
        "/var/lib/kubelet/pods/u/volumes, , true",
        "/var/lib/kubelet/pods, Bidirectional, false",
        "/var/lib/kubelet/device-plugins, , false",
        "/, , false"
    })
    void startsOnlyForAPodThatCanReadIt(String path, String propagation, boolean shown) {
        startReader(path, propagation);

        assertThat(Files.exists(kubelet.pods().resolve(CLAIM).resolve("note"))).isEqualTo(shown);
    }

    @Test
    void showsLaterPodsAndReplacedDirectoriesOnlyToRoot() throws IOException {
        startReader("/var/lib/kubelet/pods", null);
        var later = directories.volume("later", "kubernetes.io~empty-dir", "scratch");
        Files.writeString(Files.createDirectories(later).resolve("note"), "one");
        FileTrees.delete(disk); // as loading a snapshot does
        Files.writeString(Files.createDirectory(disk).resolve("note"), "restored");

        view().update("later");
        view().update("u");

        assertThat(kubelet.pods().resolve("later/volumes/kubernetes.io~empty-dir/scratch/note"))
                .hasContent("one");
        assertThat(kubelet.pods().resolve(CLAIM).resolve("note")).hasContent("restored");
        assertThat(Files.getPosixFilePermissions(kubelet.pods().resolve("u")))
                .allMatch(permission -> permission.name().startsWith("OWNER"));
    }

    @Test
    void removingAPodKeepsTheDataOfItsClaim() throws IOException {
        startReader("/var/lib/kubelet/pods", null);

        view().remove("u", () -> FileTrees.delete(directories.of("u")));
        view().update("u");

        assertThat(kubelet.pods()).isEmptyDirectory();
        assertThat(disk.resolve("note")).hasContent("kept");
    }
}
