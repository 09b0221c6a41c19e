package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.adapter.ProcessResult;
import dev.kaptan.runtime.host.HostMounts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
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
        var archive = archive();
        assertFull(archive, disk.resolve("programs"));
        assertThat(steps).isEmpty();
        assertThat(disk).isEmptyDirectory();
    }

    /** The disk has space but is out of inodes, which the kernel reports with the same error. */
    @Test
    void unpackingSucceedsOnceSpaceIsAvailableAgain() throws Exception {
        mount("size=1g,nr_inodes=10");
        var archive = archive();
        assertFull(archive, disk.resolve("programs"));
        assertThat(disk.resolve("programs")).doesNotExist();
        assertThat(disk.resolve("programs.new")).doesNotExist();

        mount("remount,nr_inodes=1000");
        steps.clear();
        assertThat(install(archive).containerd()).isExecutable();
        assertThat(steps).as("nothing is fetched again").isEmpty();
        assertThat(disk).isDirectoryNotContaining("glob:**.fetched");
    }

    @Test
    void aFetchThatFillsTheDiskFreesTheSpaceAgain() throws Exception {
        mount("size=64k");
        var file = Files.write(directory.resolve("engine.tar"), new byte[200_000]);
        var archives = List.of(new ReleaseArchive(file.toUri(), "0".repeat(64)));
        assertThatThrownBy(() ->
                        new ReleaseArchiveFetcher(archives, disk, steps::add)
                                .unpackInto(directory, directory))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageStartingWith("the disk of " + disk + " is full");
        assertThat(disk).isEmptyDirectory();
    }

    private void assertFull(ReleaseArchive archive, Path place) {
        assertThatThrownBy(() -> install(archive))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessage(
                        "the disk of %s is full, and a container engine needs 200 MB: free some"
                                + " space, or choose another --data-dir",
                        place);
    }

    private EngineBinaries install(ReleaseArchive archive) {
        var settings = EngineSettings.of(disk, List.of("node-1")).withArchives(List.of(archive));
        return new EngineInstaller(settings, steps::add).programs();
    }

    /** Returns an archive whose programs have the expected names. */
    private ReleaseArchive archive() throws Exception {
        FakeEngineBinaries.in(directory.resolve("bin"));
        var tar = directory.resolve("engine.tar.gz");
        var packed =
                ProcessResult.of("tar", "-czf", tar.toString(), "-C", directory.toString(), "bin");
        assertThat(packed.succeeded()).as(packed.reason()).isTrue();
        var digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(tar));
        return new ReleaseArchive(tar.toUri(), HexFormat.of().formatHex(digest));
    }
}
