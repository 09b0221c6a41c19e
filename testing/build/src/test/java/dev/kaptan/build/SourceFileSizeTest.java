package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

class SourceFileSizeTest {

    private static final int MAX_LINES = 500;
    private static final int LONG_FILE_LINES = 220;

    @Test
    void noFileExceedsTheLineLimit() throws IOException {
        assertThat(SourceTree.javaFiles())
                .isNotEmpty()
                .filteredOn(file -> lines(file) > MAX_LINES)
                .as("files over " + MAX_LINES + " lines")
                .isEmpty();
    }

    @Test
    void nineFilesInTenAreShort() throws IOException {
        var files = SourceTree.mainFiles();
        var longOnes = files.stream().filter(file -> lines(file) > LONG_FILE_LINES).toList();

        assertThat(longOnes.size() * 10)
                .as("files over " + LONG_FILE_LINES + " lines: " + longOnes)
                .isLessThanOrEqualTo(files.size());
    }

    /** See docs/adr/0056. The margin over the present size is for fixes. */
    @Test
    void theAssemblerForBuiltInImagesDoesNotGrow() throws IOException {
        var files =
                SourceTree.mainFiles().stream()
                        .filter(file -> file.getParent().endsWith("runtime/builtin"))
                        .toList();
        assertThat(files).hasSizeBetween(1, 12);
        assertThat(files.stream().mapToInt(SourceFileSizeTest::lines).sum())
                .isLessThanOrEqualTo(1080);
    }

    private static int lines(Path file) {
        try (var lines = Files.lines(file)) {
            return (int) lines.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
