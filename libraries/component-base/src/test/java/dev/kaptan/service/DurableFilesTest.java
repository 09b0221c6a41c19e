package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;

/** {@code PowerCutIT} tests that the files reach the disk. */
class DurableFilesTest {

    @TempDir Path directory;

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private List<Path> entries() throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    @Test
    void aFileIsPrivateWhileItIsWrittenAndAfterwards() throws IOException {
        var file = directory.resolve("key");

        DurableFiles.stream(
                file, out -> assertThat(mode(entries().getFirst())).isEqualTo("rw-------"));

        assertThat(mode(file)).isEqualTo("rw-------");
    }

    @Test
    void aFailedWriteKeepsTheOldContentAndLeavesNothingBehind() throws IOException {
        var file = directory.resolve("key");
        DurableFiles.write(file, "old");

        assertThatThrownBy(() ->
                        DurableFiles.stream(
                                file,
                                out -> {
                                    out.write(1);
                                    throw new IOException("full");
                                }))
                .hasMessage("full");

        assertThat(file).hasContent("old");
        assertThat(entries()).containsExactly(file);
    }

    @Test
    void noFileOfABatchIsReplacedIfOneCannotBeWritten() throws IOException {
        var file = directory.resolve("key");
        DurableFiles.write(file, "old");
        var files = new LinkedHashMap<Path, String>();
        files.put(file, "new");
        files.put(file.resolve("below-a-file"), "");

        assertThatThrownBy(() -> DurableFiles.writeAll(files)).isInstanceOf(IOException.class);

        assertThat(file).hasContent("old");
        assertThat(entries()).containsExactly(file);
    }

    @Test
    void createNeverReplacesAFile() throws IOException {
        var file = directory.resolve("a/b/claim");
        DurableFiles.create(file, "first", DurableFiles.Mode.READABLE);

        assertThatThrownBy(() -> DurableFiles.create(file, "second", DurableFiles.Mode.READABLE))
                .isInstanceOf(FileAlreadyExistsException.class);

        assertThat(file).hasContent("first");
        assertThat(mode(file)).isEqualTo("rw-r--r--");
    }

    @Test
    void deleteRemovesTheLeftoversOfACrashAndNothingElse() throws IOException {
        for (var name : List.of("key", "key.123.new", "key.new", "key.old.new")) {
            Files.createFile(directory.resolve(name));
        }

        DurableFiles.delete(directory.resolve("key"));

        assertThat(entries()).containsExactly(directory.resolve("key.old.new"));
    }

    @Test
    void anInterruptedThreadStillWrites() throws IOException {
        Thread.currentThread().interrupt();
        try {
            DurableFiles.write(directory.resolve("key"), "saved");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(directory.resolve("key")).hasContent("saved");
    }
}
