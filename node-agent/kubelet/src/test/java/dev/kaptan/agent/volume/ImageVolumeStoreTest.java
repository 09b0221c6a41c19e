package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.agent.image.ImageOwnership;
import dev.kaptan.agent.image.ImagePullException;
import dev.kaptan.agent.image.ImagePullRecords;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.image.LocalImageSource;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.EmptyConfigSource;
import dev.kaptan.agent.testing.TestLayerBuilder;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Tests that image volumes are pulled once, shared, and removed after the last Pod (KEP-4639). */
class ImageVolumeStoreTest {
    private static final String MODEL = "registry.example.com/model:1";

    @TempDir Path directory;
    private final InMemoryContainerRuntime runtime =
            new InMemoryContainerRuntime(Clock.systemUTC(), spec -> SimulatedBehavior.runsForever())
                    .withImage(MODEL, new TestLayerBuilder().file("data/weights", "42").end())
                    .withFailingPull("registry.example.com/none:1", "manifest unknown");
    private final List<String> events = new ArrayList<>();
    private boolean hasFreeSpace = true;
    private PodDirectories directories;
    private ImageVolumeStore images;

    @BeforeEach
    void restart() {
        directories = new PodDirectories(directory);
        var puller =
                new ImagePuller(
                        runtime,
                        new EmptyConfigSource(),
                        new ImageOwnership(directory, false),
                        new ImagePullRecords(runtime, directory.resolve("image-pulls")),
                        LocalImageSource.NONE,
                        List.of(),
                        InstantSource.system());
        images =
                new ImageVolumeStore(
                        runtime,
                        puller,
                        directories,
                        directory.resolve("images"),
                        any -> hasFreeSpace);
    }

    private static Pod pod(String uid, String image, String policy) {
        return new PodBuilder(
                        TestPods.pod(
                                "Always", TestPods.container("app"), TestPods.container("other")))
                .editMetadata()
                .withUid(uid)
                .endMetadata()
                .editSpec()
                .editFirstContainer()
                .addNewVolumeMount()
                .withName("model")
                .withMountPath("/model")
                .endVolumeMount()
                .endContainer()
                .addNewVolume()
                .withName("model")
                .withNewImage(policy, image)
                .endVolume()
                .endSpec()
                .build();
    }

    private Path ensure(Pod pod) throws IOException {
        var volume = pod.getSpec().getVolumes().getFirst();
        images.ensure(pod, volume, (reason, message) -> events.add(reason + ": " + message));
        return images.path(pod, volume);
    }

    private void end(Pod pod) throws IOException {
        SafeTreeRemover.remove(directories.all(), pod.getMetadata().getUid());
        images.removeUnused();
    }

    @Test
    void unpacksAnImageOnceForAllPodsAndRemovesItAfterTheLast() throws IOException {
        var first = pod("first", MODEL, "IfNotPresent");
        var second = pod("second", MODEL, "IfNotPresent");
        var path = ensure(first);
        assertThat(path.resolve("data/weights")).hasContent("42");
        assertThat(ensure(second)).isEqualTo(path);
        assertThat(images.inUse()).containsExactly(runtime.image(MODEL).id());
        end(first);
        assertThat(path).isDirectory();
        restart();
        end(second);
        assertThat(path).doesNotExist();
        assertThat(images.inUse()).isEmpty();
    }

    /** A power failure or a full disk can leave the marker empty. */
    @Test
    void exposesOnlyThePodsImageIfTheMarkerIsEmpty() throws IOException {
        var path = ensure(pod("first", MODEL, "IfNotPresent"));
        var note = directories.volume("second", ImageVolumeStore.TYPE, "model");
        Files.createDirectories(note.getParent());
        Files.createFile(note);
        assertThat(ensure(pod("second", MODEL, "IfNotPresent"))).isEqualTo(path);
    }

    /** Simulates a crash: a mount inside the image interrupts the removal. */
    @Test
    void neverExposesAPartiallyRemovedImage() throws IOException {
        var first = pod("first", MODEL, "IfNotPresent");
        var path = ensure(first);
        assumeThat(HostMounts.mount("-t", "tmpfs", "tmpfs", path.resolve("data").toString()))
                .as("only root may mount")
                .isNull();
        try {
            end(first);
            assertThat(path).doesNotExist();
        } finally {
            HostMounts.unmountBelow(directory);
        }
        assertThat(ensure(pod("second", MODEL, "IfNotPresent")).resolve("data/weights"))
                .hasContent("42");
    }

    @Test
    void keepsTheSameImageForTheLifeOfAPod() throws IOException {
        var pod = pod("first", MODEL, "Always");
        var path = ensure(pod);
        assertThat(events).hasSize(2).first().asString().startsWith("Pulling: ");
        runtime.withImage(MODEL, new TestLayerBuilder().file("data/weights", "43").end());
        assertThat(ensure(pod)).as("as the container starts again").isEqualTo(path);
        assertThat(events).hasSize(2);
    }

    @Test
    void reportsWhyTheVolumeIsUnavailable() throws IOException {
        assertThatThrownBy(() -> ensure(pod("a", "registry.example.com/none:1", "Always")))
                .isInstanceOfSatisfying(
                        ImagePullException.class,
                        e -> assertThat(e.reason()).isEqualTo("ErrImagePull"))
                .hasMessage("manifest unknown");
        assertThatThrownBy(() -> ensure(pod("a", "registry.example.com/new:1", "Never")))
                .hasMessageContaining("is not present with pull policy of Never");
        hasFreeSpace = false;
        assertThatThrownBy(() -> ensure(pod("a", MODEL, "IfNotPresent")))
                .hasMessageContaining("no space left for it");
        try (var left = Files.list(directory)) {
            assertThat(left.map(Path::getFileName).map(Path::toString)).doesNotContain("images");
        }
    }

    @Test
    void mountsOnlyExistingSubPathsInsideTheImage() throws IOException {
        runtime.withImage(
                "links:1",
                new TestLayerBuilder().file("a/b", "1").symbolicLink("out", "/etc").end());
        var root = ensure(pod("first", "links:1", "IfNotPresent"));
        var target = directory.resolve("mounted");
        assertThat(SubPathMounter.of(root, "a", target, false, null).resolve("b")).hasContent("1");
        HostMounts.unmountBelow(directory);
        assertThatThrownBy(() -> SubPathMounter.of(root, "c", target, false, null))
                .hasMessage("no such file or directory");
        assertThatThrownBy(() -> SubPathMounter.of(root, "out", target, false, null))
                .hasMessageContaining("is outside of its volume");
    }

    @Test
    void affectsOnlyContainersThatMountIt() {
        var pod = pod("first", MODEL, "Always");
        var containers = PodContainer.mainContainers(pod);
        assertThat(ImageVolumeStore.of(pod, containers.getFirst())).hasSize(1);
        assertThat(ImageVolumeStore.of(pod, containers.getLast())).isEmpty();
    }
}
