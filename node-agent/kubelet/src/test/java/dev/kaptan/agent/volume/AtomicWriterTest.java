package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.PodConfigException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;

class AtomicWriterTest {
    @TempDir Path root;

    @Test
    void exposesFilesThroughSymlinksAndSwapsThemAtomically() throws Exception {
        var directory = new AtomicWriter(root, root.resolveSibling("unused"), null);
        assertThat(directory.write(List.of(VolumeFile.of("a", "1", 0644)), null)).isTrue();
        var first = root.resolve("..data").toRealPath();
        assertThat(directory.write(List.of(VolumeFile.of("a", "1", 0644)), null)).isFalse();
        assertThat(
                        directory.write(
                                List.of(
                                        VolumeFile.of("a", "2", 0644),
                                        VolumeFile.of("d/b", "3", 0400)),
                                null))
                .isTrue();
        assertThat(Files.readString(root.resolve("a"))).isEqualTo("2");
        assertThat(Files.readString(root.resolve("d/b"))).isEqualTo("3");
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(root.resolve("d/b"))))
                .isEqualTo("r--------");
        assertThat(first).doesNotExist();
        directory.write(List.of(VolumeFile.of("d/b", "3", 0400)), null);
        assertThat(Files.exists(root.resolve("a"))).isFalse();
    }

    @Test
    void rejectsContentAboveTheSizeLimit() {
        var files = Collections.nCopies(20, new VolumeFile("a", new byte[1 << 20], 0644));
        assertThatThrownBy(() ->
                        new AtomicWriter(root, root.resolveSibling("unused"), null)
                                .write(files, null))
                .isInstanceOf(PodConfigException.class);
    }

    @Test
    void rejectsPathsOutsideTheVolume() {
        assertThatThrownBy(() -> VolumeFile.of("../x", "", 0644)).hasMessageContaining("'..'");
        assertThatThrownBy(() -> VolumeFile.of("/x", "", 0644)).hasMessageContaining("relative");
    }
}
