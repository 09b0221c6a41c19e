package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.testing.TestLayerBuilder;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tests stacked layers, and layers that try to write outside the target directory. */
class LayerUnpackerTest {

    @TempDir Path directory;
    private Path root;
    private Path secret;

    @BeforeEach
    void prepare() throws IOException {
        root = Files.createDirectory(directory.resolve("root"));
        secret = Files.writeString(directory.resolve("secret"), "of the host");
    }

    private void write(TestLayerBuilder... layers) throws IOException {
        var writer = new LayerUnpacker(root, () -> {});
        for (var layer : layers) {
            writer.write(new ByteArrayInputStream(layer.end()));
        }
    }

    @Test
    void removesAndReplacesFilesOfLowerLayers() throws IOException {
        write(
                new TestLayerBuilder()
                        .directory("a/")
                        .file("a/one", "1")
                        .file("a/two", "2")
                        .file("b/deep/three", "3")
                        .file("c", "file")
                        .symbolicLink("here", "a"),
                new TestLayerBuilder()
                        .file("a/.wh.one", "")
                        .file("b/fresh/four", "4")
                        .file("b/.wh..wh..opq", "")
                        .directory("c/")
                        .file("c/five", "5")
                        .file("here/six", "6")
                        .hardLink("seven", "/a/two"));
        assertThat(root.resolve("a/one")).doesNotExist();
        assertThat(root.resolve("a/two")).hasContent("2");
        assertThat(root.resolve("a/six")).as("through the link").hasContent("6");
        assertThat(root.resolve("b/deep")).doesNotExist();
        assertThat(root.resolve("b/fresh/four")).hasContent("4");
        assertThat(root.resolve("c/five")).hasContent("5");
        assertThat(root.resolve("seven")).hasContent("2");
        int mode = (Integer) Files.getAttribute(root.resolve("a/two"), "unix:mode");
        assertThat(mode & 07777).as("nobody of the host runs it as its owner").isEqualTo(0755);
    }

    @Test
    void neverWritesOutsideItsDirectory() throws IOException {
        write(
                new TestLayerBuilder()
                        .file("../secret", "changed")
                        .symbolicLink("out", directory.toString())
                        .symbolicLink("up", "../../..")
                        .file("out/secret", "changed")
                        .file("up/secret", "changed")
                        .file("out/.wh.secret", "")
                        .symbolicLink("secret", secret.toString())
                        .file("secret", "changed"));
        assertThat(secret).hasContent("of the host");
        assertThat(root.resolve("secret")).hasContent("changed").isRegularFile();
        assertThat(directory).isDirectoryNotContaining("regex:.*\\.wh.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {".wh.", ".wh..", ".wh...", "a/.wh..."})
    void rejectsWhiteoutsOfParentDirectories(String name) {
        assertThatThrownBy(() -> write(new TestLayerBuilder().directory("a/").file(name, "")))
                .hasMessageStartingWith("a layer removes");
        assertThat(secret).exists();
        assertThat(root).exists();
    }

    @Test
    void rejectsLayersWithTooManyFiles() throws IOException {
        var writer = new LayerUnpacker(root, () -> {}, 3);
        var fits = new TestLayerBuilder().file("a", "").file("b", "").file("c", "").end();
        writer.write(new ByteArrayInputStream(fits));
        var tooMany =
                new TestLayerBuilder()
                        .file("a", "")
                        .file("b", "")
                        .file("c", "")
                        .file("d", "")
                        .end();
        assertThatThrownBy(() -> writer.write(new ByteArrayInputStream(tooMany)))
                .hasMessage("a layer has more than 3 files");
    }

    @Test
    void failsOnSymlinkLoops() {
        assertThatThrownBy(() ->
                        write(
                                new TestLayerBuilder()
                                        .symbolicLink("a", "b")
                                        .symbolicLink("b", "a")
                                        .file("a/file", "")))
                .hasMessageContaining("too many links");
    }
}
