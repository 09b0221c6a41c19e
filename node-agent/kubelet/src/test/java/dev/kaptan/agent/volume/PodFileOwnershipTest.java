package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.cgroup.RootCommands;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    private final List<List<String>> commands = new ArrayList<>();

    /** Stands in for the helper container. A child process is root again. */
    private void asRoot(List<String> command) throws IOException {
        commands.add(command);
        RootCommands.DIRECT.runAsRoot(command);
    }

    private boolean writeAsNobody(
            Path directory, List<VolumeFile> files, @Nullable FsGroupPermissions group)
            throws Throwable {
        AtomicWriter.setMode(directory, 0777);
        int before = setFileSystemUser(NOBODY);
        try {
            return new AtomicWriter(
                            directory.resolve("volume"), directory.resolve("digest"), this::asRoot)
                    .write(files, group);
        } finally {
            setFileSystemUser(before);
        }
    }

    private static String describe(Path file) throws IOException {
        return "%s:%s %o"
                .formatted(
                        Files.getAttribute(file, "unix:uid"),
                        Files.getAttribute(file, "unix:gid"),
                        (Integer) Files.getAttribute(file, "unix:mode") & 07777);
    }

    @Test
    void anAgentWithoutRootGivesFilesTheirOwnersAndKeepsTheirModes(@TempDir Path directory)
            throws Throwable {
        writeAsNobody(
                directory,
                List.of(
                        new VolumeFile("token", new byte[1], 0600, 4321L),
                        VolumeFile.of("key", "k", 0400)),
                null);

        assertThat(describe(directory.resolve("volume/token"))).isEqualTo("4321:0 600");
        assertThat(describe(directory.resolve("volume/key"))).isEqualTo("0:0 400");
    }

    @Test
    void anAgentWithoutRootLetsOnlyThePodsGroupRead(@TempDir Path directory) throws Throwable {
        writeAsNobody(
                directory, List.of(VolumeFile.of("key", "k", 0400)), new FsGroupPermissions(4321));

        assertThat(describe(directory.resolve("volume/key"))).isEqualTo("0:4321 440");
        assertThat(describe(directory.resolve("volume/..data"))).endsWith(":4321 2755");
    }

    @Test
    void aFileThatTheAgentCannotReadIsRewrittenOnlyIfItChanges(@TempDir Path directory)
            throws Throwable {
        writeAsNobody(directory, List.of(VolumeFile.of("key", "a", 0400)), null);
        commands.clear();

        assertThat(writeAsNobody(directory, List.of(VolumeFile.of("key", "a", 0400)), null))
                .isFalse();
        assertThat(commands).isEmpty();
        assertThat(writeAsNobody(directory, List.of(VolumeFile.of("key", "b", 0400)), null))
                .isTrue();
        assertThat(directory.resolve("volume/key")).hasContent("b");
    }

    @Test
    void aFileWhoseModeWasWidenedIsRewritten(@TempDir Path directory) throws Throwable {
        writeAsNobody(directory, List.of(VolumeFile.of("key", "k", 0444)), null);
        writeAsNobody(directory, List.of(VolumeFile.of("key", "k", 0400)), null);

        assertThat(describe(directory.resolve("volume/key"))).isEqualTo("0:0 400");
    }
}
