package dev.kaptan.api.model.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class BuildInputFingerprintTest {

    @TempDir Path folder;

    /** Maven puts the directory of the output on the generator's class path. */
    @Test
    void theOutputIsNoInput() throws IOException {
        var classes = Path.of("target/test-classes").toAbsolutePath();
        var record = folder.resolve("record");
        assertThat(BuildInputFingerprint.of(record, folder).inputs()).contains(classes.toString());
        assertThat(BuildInputFingerprint.of(record, classes.resolve("index")).inputs())
                .contains("KindIndexCompiler.class")
                .doesNotContain(classes.toString());
    }

    @Test
    void isCurrentUntilADeclarationChanges() throws IOException {
        Path declarations = Files.createDirectory(folder.resolve("kinds"));
        Files.writeString(declarations.resolve("a.yaml"), "a");
        Path record = folder.resolve("record");
        Path output = folder.resolve("index");
        assertThat(BuildInputFingerprint.of(record, output, declarations).isCurrent()).isFalse();

        BuildInputFingerprint.of(record, output, declarations).write();
        assertThat(BuildInputFingerprint.of(record, output, declarations).isCurrent()).isTrue();

        Files.writeString(declarations.resolve("a.yaml"), "ab");
        assertThat(BuildInputFingerprint.of(record, output, declarations).isCurrent()).isFalse();

        BuildInputFingerprint.of(record, output, declarations).write();
        Files.delete(declarations.resolve("a.yaml"));
        assertThat(BuildInputFingerprint.of(record, output, declarations).isCurrent()).isFalse();
    }
}
