package dev.kaptan.cli.command.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.EngineSelector;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.nio.file.Files;
import java.nio.file.Path;

class ResetCommandTest {

    @TempDir Path directory;

    /** Deleting the data directory would also delete whatever is still mounted in it. */
    @Test
    void unmountsHostDirectoriesEvenWithoutTheEngine() throws Exception {
        var users = Files.createDirectory(directory.resolve("users"));
        Files.writeString(users.resolve("file"), "precious");
        var data = directory.resolve("data");
        DataDirectoryMarker.claim(data);
        var pod = data.resolve("nodes/node-1/pods/uid");
        var target = Files.createDirectories(pod.resolve("volume-subpaths/v/c/0"));
        assumeThat(run("mount", "--bind", users.toString(), target.toString())).isZero();
        try {
            assertThat(reset(data)).isZero();
            assertThat(data).doesNotExist();
            assertThat(users.resolve("file")).hasContent("precious");
        } finally {
            run("umount", "--quiet", target.toString());
        }
    }

    @Test
    void keepsTheDataDirectorysOwnDiskMounted() throws Exception {
        var data = Files.createDirectory(directory.resolve("data"));
        assumeThat(run("mount", "-t", "tmpfs", "tmpfs", data.toString())).isZero();
        try {
            DataDirectoryMarker.claim(data);
            Files.createDirectories(data.resolve("nodes/node-1/pods/uid"));
            assertThat(reset(data)).isZero();
            assertThat(data).isEmptyDirectory();
            assertThat(Files.getFileStore(data).type()).isEqualTo("tmpfs");
        } finally {
            run("umount", "--quiet", data.toString());
        }
    }

    /** As when the embedded engine was requested but could not be downloaded. */
    @Test
    void releasesThePodCidrOfAnEngineThatNeverRan() throws Exception {
        var data = directory.resolve("data");
        DataDirectoryMarker.claim(data);
        var range = EmbeddedEngine.podRange(data.resolve("engine"));
        var claim = Path.of("/var/lib/kaptan/pod-ranges", range.first().toString());
        assumeThat(claim).as("needs root").hasContent(data.resolve("engine").toString());
        assertThat(reset(data)).isZero();
        assertThat(claim).doesNotExist();
        assertThat(data.resolve("engine")).doesNotExist();
    }

    @Test
    void removesAClusterWhosePathWasTooLongForAnEngine() throws Exception {
        var data = directory.resolve("d".repeat(120));
        assertThatThrownBy(() -> EngineSelector.of(data, "embedded"))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("too long for the sockets of a container engine");
        assertThat(data).doesNotExist();
        DataDirectoryMarker.claim(data);
        assertThat(reset(data, "embedded")).isZero();
        assertThat(data).doesNotExist();
    }

    private int reset(Path data) {
        return reset(data, "unix://" + directory.resolve("none.sock"));
    }

    private static int reset(Path data, String engine) {
        ClusterMetadata.update(data, metadata -> metadata.withEngine(engine));
        return new CommandLine(new ResetCommand()).execute("--data-dir", data.toString());
    }

    private static int run(String... command) throws Exception {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getInputStream().transferTo(System.out);
        return process.waitFor();
    }
}
