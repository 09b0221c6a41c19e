package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs the service image's entrypoint with {@code echo} in the place of Java. */
class ServiceEntrypointTest {

    @Test
    void anAddedJarFollowsTheClassPathOfTheAotCache(@TempDir Path home) throws IOException {
        var lib = Files.createDirectory(home.resolve("lib"));
        for (var jar : List.of("a-plugin.jar", "b.jar", "z.jar")) {
            Files.createFile(lib.resolve(jar));
        }
        var trained = lib.resolve("z.jar") + ":" + lib.resolve("b.jar");
        Files.writeString(home.resolve("classpath"), trained + "\n");
        var entrypoint = Files.createDirectory(home.resolve("image")).resolve("service-entrypoint");
        Files.copy(Path.of("src/main/dist/image/service-entrypoint"), entrypoint);
        assertThat(
                        Files.writeString(home.resolve("java"), "#!/bin/sh\necho \"$@\"\n")
                                .toFile()
                                .setExecutable(true))
                .isTrue();

        var arguments =
                ExternalCommand.of("/bin/sh", entrypoint.toString(), "Main")
                        .with(Map.of("PATH", home.toString()))
                        .run(Duration.ofMinutes(1))
                        .orThrow();

        assertThat(arguments.strip())
                .endsWith(
                        "-cp %s:%s -Dkaptan.added-jars=%2$s Main"
                                .formatted(trained, lib.resolve("a-plugin.jar")));
    }
}
