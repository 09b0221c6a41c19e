package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.runtime.host.HostMounts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class SubPathMounterTest {

    @TempDir Path directory;

    @Test
    void newDirectoriesHaveTheModeOfTheVolume() throws Exception {
        var volume = Files.createDirectory(directory.resolve("volume"));
        Files.setAttribute(volume, "unix:mode", 03777);
        try {
            SubPathMounter.of(volume, "new/part", directory.resolve("target"), true, null);

            for (var created : List.of("new", "new/part")) {
                assertThat(
                                (Integer) Files.getAttribute(volume.resolve(created), "unix:mode")
                                        & 07777)
                        .isEqualTo(03777);
            }
        } finally {
            HostMounts.unmountBelow(directory);
        }
    }

    /** Users mount disks below directories that their Pods use. */
    @Test
    void createsDirectoriesOnADiskMountedInsideTheVolume() throws Exception {
        var volume = directory.resolve("volume");
        var disk = Files.createDirectories(volume.resolve("disk"));
        assumeThat(HostMounts.mount("-t", "tmpfs", "tmpfs", disk.toString())).isNull();
        try {
            SubPathMounter.of(volume, "disk/new/part", directory.resolve("target"), true, null);
            assertThat(disk.resolve("new/part")).isEmptyDirectory();
            assertThat(disk).isDirectoryNotContaining("glob:**subpath*");
            assertThat(volume).isDirectoryNotContaining("glob:**subpath*");
        } finally {
            HostMounts.unmountBelow(directory);
        }
    }

    @Test
    void aPrivilegedAgentNeverFallsBackToTheUnmountedPath() throws Exception {
        var volume = directory.resolve("volume");
        var disk = Files.createDirectories(volume.resolve("disk"));
        var target = directory.resolve("target");
        assumeThat(HostMounts.mount("-t", "tmpfs", "tmpfs", disk.toString())).isNull();
        try {
            assertThat(HostMounts.mount("--make-unbindable", disk.toString())).isNull();
            assertThatThrownBy(() -> SubPathMounter.of(volume, "disk", target, true, null))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("cannot mount the subPath: ");
            assertThat(HostMounts.isMountPoint(target)).isFalse();
        } finally {
            HostMounts.unmountBelow(directory);
        }
    }

    /** Every attempt to start the container would leave another directory in the user's volume. */
    @Test
    void leavesNothingBehindIfADirectoryCannotBeCreated() throws Exception {
        var volume = directory.resolve("volume");
        var disk = Files.createDirectories(volume.resolve("disk"));
        assumeThat(HostMounts.mount("-t", "tmpfs", "-o", "ro", "tmpfs", disk.toString())).isNull();
        try {
            assertThatThrownBy(() ->
                            SubPathMounter.of(
                                    volume, "disk/new", directory.resolve("target"), true, null))
                    .isInstanceOf(IOException.class);
            assertThat(volume).isDirectoryNotContaining("glob:**subpath*");
        } finally {
            HostMounts.unmountBelow(directory);
        }
    }

    @Test
    void anAgentThatCannotMountRefusesTheSubPath() throws Exception {
        var volume = Files.createDirectory(directory.resolve("volume"));
        RootCommands refusing =
                command -> {
                    throw new IOException("denied");
                };

        assertThatThrownBy(() ->
                        SubPathMounter.of(
                                volume, "part", directory.resolve("target"), true, refusing))
                .hasMessage("cannot mount the subPath: denied");
    }

    @Test
    void aSubPathThatIsReplacedBeforeTheHelperMountsItIsRefused() throws Exception {
        var volume = Files.createDirectory(directory.resolve("volume"));
        var outside = Files.createDirectory(directory.resolve("outside"));
        var target = directory.resolve("target");
        RootCommands late =
                command -> {
                    if (command.getFirst().equals("mount")) {
                        Files.move(volume.resolve("part"), volume.resolve("moved"));
                        Files.createSymbolicLink(volume.resolve("part"), outside);
                    }
                    RootCommands.DIRECT.runAsRoot(command);
                };

        assertThatThrownBy(() -> SubPathMounter.of(volume, "part", target, true, late))
                .hasMessageContaining("changed while they were being mounted");
        assertThat(HostMounts.isMountPoint(target)).isFalse();
    }
}
