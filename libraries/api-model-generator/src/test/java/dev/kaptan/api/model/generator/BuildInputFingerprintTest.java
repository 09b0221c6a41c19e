package dev.kaptan.api.model.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class BuildInputFingerprintTest {

    @TempDir Path folder;

    @Test
    void isCurrentUntilADeclarationChanges() throws IOException {
        Path declarations = Files.createDirectory(folder.resolve("kinds"));
        Files.writeString(declarations.resolve("a.yaml"), "a");
        Path record = folder.resolve("record");
        assertThat(BuildInputFingerprint.of(record, declarations).isCurrent()).isFalse();

        BuildInputFingerprint.of(record, declarations).write();
        assertThat(BuildInputFingerprint.of(record, declarations).isCurrent()).isTrue();

        Files.writeString(declarations.resolve("a.yaml"), "ab");
        assertThat(BuildInputFingerprint.of(record, declarations).isCurrent()).isFalse();

        BuildInputFingerprint.of(record, declarations).write();
        Files.delete(declarations.resolve("a.yaml"));
        assertThat(BuildInputFingerprint.of(record, declarations).isCurrent()).isFalse();
    }
}
