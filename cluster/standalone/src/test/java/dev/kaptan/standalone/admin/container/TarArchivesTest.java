package dev.kaptan.standalone.admin.container;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

@EnabledOnOs({OS.LINUX, OS.MAC})
class TarArchivesTest {

    @Test
    void anExtractedFileIsPrivateEvenIfItReplacesAPublicOne(
            @TempDir Path source, @TempDir Path target) throws IOException {
        var exported = Files.writeString(source.resolve("events.txt"), "new");
        var archive =
                Files.write(source.resolve("all.tar"), TarArchives.of(source, List.of(exported)));
        var earlier = Files.writeString(target.resolve("events.txt"), "old");
        Files.setPosixFilePermissions(earlier, PosixFilePermissions.fromString("rw-r--r--"));

        TarArchives.extractPrivately(archive, target);

        assertThat(earlier).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(earlier)))
                .isEqualTo("rw-------");
    }
}
