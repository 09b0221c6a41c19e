package dev.kaptan.api.model.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class InputRecordTest {

    @TempDir Path folder;

    @Test
    void isCurrentUntilADeclarationChanges() throws IOException {
        Path declarations = Files.createDirectory(folder.resolve("kinds"));
        Files.writeString(declarations.resolve("a.yaml"), "a");
        Path record = folder.resolve("record");
        assertThat(InputRecord.of(record, declarations).isCurrent()).isFalse();

        InputRecord.of(record, declarations).write();
        assertThat(InputRecord.of(record, declarations).isCurrent()).isTrue();

        Files.writeString(declarations.resolve("a.yaml"), "ab");
        assertThat(InputRecord.of(record, declarations).isCurrent()).isFalse();

        InputRecord.of(record, declarations).write();
        Files.delete(declarations.resolve("a.yaml"));
        assertThat(InputRecord.of(record, declarations).isCurrent()).isFalse();
    }
}
