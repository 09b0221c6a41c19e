package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests that no command modifies a directory that is not a data directory of this build. */
class ForeignDirectoryIT {

    private static final List<String> PROJECT =
            List.of(
                    "manifests/app.yaml",
                    "logs/app.log",
                    "snapshots/mine/state",
                    "engine/main.c",
                    "nodes/list.txt",
                    "nginx.conf",
                    "kubeconfig",
                    "config.yaml",
                    "state/main.tf",
                    "pki/ca.crt",
                    "run/ready");

    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reset",
                "up",
                "store",
                "restore backup --force",
                "snapshot delete mine",
                "snapshot load mine",
                "autostart on",
                "join 192.0.2.1:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash"
                        + " sha256:0"
            })
    void aProjectDirectoryIsRejectedAndUnchanged(String command) throws IOException {
        writeProject();
        var before = content();

        var result = launcher(command);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains(directory + " is not a Kaptan data directory")
                .hasLineCount(1);
        assertThat(content()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset", "up", "backup out"})
    void aNewerFormatIsRejectedAndUnchanged(String command) throws IOException {
        writeProject();
        Files.writeString(directory.resolve("kaptan-format"), "3\n");
        var before = content();

        var result = launcher(command);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("has format 3, and this build supports format 2");
        assertThat(content()).isEqualTo(before);
    }

    private void writeProject() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (var name : PROJECT) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.writeString(directory.resolve(name), "precious");
        }
    }

    private ExternalCommand.Result launcher(String command) {
        var args =
                Stream.of(
                        List.of("./kaptan"),
                        List.of(command.split(" ")),
                        List.of("--data-dir", directory.toString()));
        return ExternalCommand.of(args.flatMap(List::stream).toArray(String[]::new))
                .in(LaunchedCluster.ROOT)
                .with(LauncherIT.BUILT)
                .run(Duration.ofMinutes(2));
    }

    private Map<Path, String> content() throws IOException {
        var content = new HashMap<Path, String>();
        try (var files = Files.walk(directory)) {
            for (var file : files.toList()) {
                content.put(
                        file,
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                                + (Files.isDirectory(file) ? "" : Files.readString(file)));
            }
        }
        return content;
    }
}
