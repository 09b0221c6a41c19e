package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class VolumeDirectoryStoreTest {
    @TempDir Path data;
    private VolumeDirectoryStore directories;

    @BeforeEach
    void setUp() {
        directories = new VolumeDirectoryStore(data);
    }

    @Test
    void keepsTheContentsWhenCreatedAgain() throws Exception {
        var directory = directories.create("pvc-1");
        Files.writeString(directory.resolve("f"), "kept");
        assertThat(new VolumeDirectoryStore(data).create("pvc-1").resolve("f")).hasContent("kept");
        assertThat(Files.getPosixFilePermissions(directory)).hasSize(9);
    }

    @Test
    void removesATreeWithoutFollowingSymlinks() throws Exception {
        var outside = Files.createDirectory(data.resolve("outside"));
        Files.writeString(outside.resolve("f"), "stays");
        var directory = directories.create("pvc-1");
        var deep = directory;
        for (int i = 0; i < 300; i++) {
            deep = Files.createDirectory(deep.resolve("d"));
            Files.writeString(deep.resolve("f"), "goes");
        }
        Files.createSymbolicLink(deep.resolve("out"), outside);
        Files.createSymbolicLink(directory.resolve("out"), outside);
        Files.createSymbolicLink(directory.resolve("nowhere"), data.resolve("not-there"));
        directories.create("pvc-2");
        directories.remove("pvc-1");
        directories.remove("pvc-1");
        assertThat(directory).doesNotExist();
        assertThat(outside.resolve("f")).hasContent("stays");
        assertThat(directories.create("pvc-2")).isDirectory();
    }

    @Test
    void removesOnlyTheSymlinkThatReplacedADirectory() throws Exception {
        var outside = Files.createDirectory(data.resolve("outside"));
        Files.delete(directories.create("pvc-1"));
        Files.createSymbolicLink(data.resolve("volumes/pvc-1"), outside);
        assertThatThrownBy(() -> directories.create("pvc-1")).hasMessageContaining("pvc-1");
        directories.remove("pvc-1");
        assertThat(outside).isDirectory();
        assertThat(data.resolve("volumes")).isEmptyDirectory();
    }

    @Test
    void rejectsPathTraversal() {
        for (var name : List.of("..", ".", "", "a/b", "../pods", "/etc", "A", "a".repeat(300))) {
            assertThatThrownBy(() -> directories.create(name))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> directories.remove(name))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aFolderForClaimsGetsOnlyNewVolumes() throws Exception {
        var old = directories.create("pvc-1");
        var inFolder = directories.in(data.resolve("folder"), "node");

        assertThat(inFolder.create("pvc-1")).isEqualTo(old);
        assertThat(inFolder.create("pvc-2")).isEqualTo(data.resolve("folder/node/pvc-2"));

        inFolder.remove("pvc-1");
        inFolder.remove("pvc-2");
        assertThat(old).doesNotExist();
        assertThat(data.resolve("folder/node")).isEmptyDirectory();
    }
}
