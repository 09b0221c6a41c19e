package dev.kaptan.exploration.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.observation.process.Sandbox;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class NamespacesTest {
    @Test
    void filesAppearInTheirPlacesAndTheHostStaysAsItIs(@TempDir Path host) throws IOException {
        var etc = Files.createDirectories(host.resolve("my etc"));
        Files.writeString(host.resolve("outside"), "linked ");
        Files.writeString(etc.resolve("kept"), "kept ");
        Files.createSymbolicLink(etc.resolve("relative"), Path.of("../outside"));
        Files.createSymbolicLink(etc.resolve("dangling"), host.resolve("absent"));
        var volume = Files.createDirectories(host.resolve("volume"));
        var file = Files.writeString(volume.resolve("key"), "new ");
        try (var sandbox = new Sandbox()) {
            var namespaces = new Namespaces(sandbox);
            assumeThat(namespaces.areAvailable()).as("mount namespaces").isTrue();

            var command =
                    namespaces.withFiles(
                            sandbox,
                            Map.of(
                                    etc + "/a/b",
                                    volume,
                                    etc + "/dangling",
                                    file,
                                    etc + "/c/../../volume/key",
                                    file,
                                    "/kaptan-test-volume",
                                    volume),
                            List.of(
                                    "cat",
                                    etc + "/a/b/key",
                                    etc + "/dangling",
                                    "/kaptan-test-volume/key",
                                    etc + "/kept",
                                    etc + "/relative"));

            assertThat(
                            ExternalCommand.of(command.toArray(String[]::new))
                                    .run(Duration.ofMinutes(1))
                                    .all())
                    .isEqualTo("new new new kept linked ");
        }
        assertThat(etc.toFile().list()).containsExactlyInAnyOrder("kept", "relative", "dangling");
        assertThat(host.resolve("absent")).doesNotExist();
        assertThat(file).hasContent("new ");
    }
}
