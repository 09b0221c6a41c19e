package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.supervisor.install.Installation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class VersionCommandTest {
    @TempDir Path home;

    @Test
    void namesTheCommitOfTheBuild() throws IOException {
        Files.writeString(home.resolve("commit"), "0123456789ab-dirty\n");

        assertThat(VersionCommand.describe(new Installation(home, null)))
                .startsWith("Kaptan " + Installation.version() + ", Kubernetes API v1.")
                .endsWith(", commit 0123456789ab-dirty");
    }

    @Test
    void saysSoIfTheBuildHadNoRepository() throws IOException {
        assertThat(VersionCommand.describe(new Installation(home, null)))
                .endsWith(", commit unknown");
    }
}
