package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

@EnabledOnOs(OS.LINUX)
class PodFileOwnershipTest {
    private static final int NOBODY = 65534;

    /**
     * Changes the user of this thread's file operations, which drops CAP_CHOWN; returns the last.
     */
    private static int setFileSystemUser(int uid) throws Throwable {
        var linker = Linker.nativeLinker();
        var call =
                linker.downcallHandle(
                        linker.defaultLookup().find("setfsuid").orElseThrow(),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        return (int) call.invokeExact(uid);
    }

    @Test
    void anAgentWithoutRootMakesFilesReadableForThePodsUserAndGroup(@TempDir Path directory)
            throws Throwable {
        AtomicWriter.setMode(directory, 0777);
        var volume = directory.resolve("volume");
        var files =
                List.of(
                        new VolumeFile("token", new byte[1], 0600, 4321L),
                        VolumeFile.of("key", "k", 0400));

        int before = setFileSystemUser(NOBODY);
        try {
            new AtomicWriter(volume).write(files, new FsGroupPermissions(4321));
        } finally {
            setFileSystemUser(before);
        }

        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(volume.resolve("token"))))
                .isEqualTo("rw-r--r--");
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(volume.resolve("key"))))
                .isEqualTo("r--r--r--");
    }
}
