package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.host.HostMounts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tests the error message and the leftovers when the disk is too small for an engine. */
class FullDiskTest {

    @TempDir private Path directory;

    private Path disk;
    private final List<String> steps = new ArrayList<>();

    @BeforeEach
    void createDiskDirectory() throws IOException {
        disk = Files.createDirectory(directory.resolve("disk"));
    }

    @AfterEach
    void unmount() throws IOException {
        HostMounts.detachBelow(disk);
    }

    private void mount(String options) throws IOException {
        var rejection =
                HostMounts.mount("-t", "tmpfs", "-o", options, "kaptan-test", disk.toString());
        assumeThat(rejection).as("file systems can be mounted here").isNull();
    }

    @Test
    void nothingIsFetchedToADiskThatIsTooSmall() throws Exception {
        mount("size=24m");
        assertFull(disk.resolve("programs"));
        assertThat(steps).isEmpty();
        assertThat(disk).isEmptyDirectory();
    }

    /** The disk has space but is out of inodes, which the kernel reports with the same error. */
    @Test
    void unpackingSucceedsOnceSpaceIsAvailableAgain() throws Exception {
        mount("size=1g,nr_inodes=10");
        assertFull(disk.resolve("programs"));
        assertThat(disk.resolve("programs")).doesNotExist();
        assertThat(disk.resolve("programs.new")).doesNotExist();

        mount("remount,nr_inodes=1000");
        steps.clear();
        assertThat(install().containerd()).isExecutable();
        assertThat(steps).as("nothing is fetched again").isEmpty();
        assertThat(disk).isDirectoryNotContaining("glob:**.fetched");
    }

    private void assertFull(Path place) {
        assertThatThrownBy(() -> install())
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessage(
                        "the disk of %s is full, and a container engine needs 200 MB: free some"
                                + " space, or choose another --data-dir",
                        place);
    }

    private EngineBinaries install() {
        var settings = EngineSettings.of(disk, List.of("node-1"));
        return new EngineInstaller(settings.programs(), steps::add)
                .install((downloads, scratch) -> {
                    var download = Files.createDirectories(downloads).resolve("package");
                    if (!Files.exists(download)) {
                        steps.add("fetching");
                        Files.createFile(download);
                    }
                    FakeEngineBinaries.in(scratch.resolve("bin"));
                });
    }
}
