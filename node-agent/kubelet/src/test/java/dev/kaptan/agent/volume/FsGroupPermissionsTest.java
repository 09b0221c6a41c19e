package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@EnabledOnOs(OS.LINUX)
class FsGroupPermissionsTest {
    @TempDir Path volume;

    private String shell(String script) {
        return ExternalCommand.of("sh", "-ec", script)
                .in(volume)
                .run(Duration.ofMinutes(1))
                .orThrow()
                .strip();
    }

    @Test
    void anAgentWithoutRootConfinesItsHelperToTheVolume() throws IOException {
        shell("mkdir -m 700 data; install -m 600 /dev/null data/file");
        var confined = new ArrayList<Path>();
        var helper =
                new RootCommands() {
                    @Override
                    public void runAsRoot(List<String> command) {
                        throw new AssertionError(
                                "a symlink could lead this command to the host's files");
                    }

                    @Override
                    public void runConfinedTo(Path directory, List<String> command)
                            throws IOException {
                        confined.add(directory);
                        RootCommands.DIRECT.runAsRoot(command);
                    }
                };

        new FsGroupPermissions((Integer) Files.getAttribute(volume, "unix:gid"))
                .grantWriteRecursively(volume, helper);

        assertThat(confined).containsExactly(volume.toRealPath());
        assertThat(shell("stat -c %a data data/file").lines()).containsExactly("2770", "660");
    }

    @Test
    void reachesAFileBeyondPathMax() throws IOException {
        shell(
                "p=$(printf '%050d/' $(seq 50)); mkdir -p a/$p b/$p; install -m 600 /dev/null"
                        + " a/${p}file; mv a b/$p");
        try {
            new FsGroupPermissions((Integer) Files.getAttribute(volume, "unix:gid"))
                    .grantWriteRecursively(volume, null);

            assertThat(shell("find . -name file -printf %m")).isEqualTo("660");
        } finally {
            shell("rm -rf b");
        }
    }
}
