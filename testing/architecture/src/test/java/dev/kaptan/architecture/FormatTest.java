package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import com.google.googlejavaformat.java.StringWrapper;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

class FormatTest {

    private static final JavaFormatterOptions.Style STYLE = JavaFormatterOptions.Style.AOSP;
    private static final Formatter FORMATTER =
            new Formatter(JavaFormatterOptions.builder().style(STYLE).build());

    @Test
    void everySourceIsFormattedWithGoogleJavaFormat() throws Exception {
        var rewrite = "format".equals(System.getProperty("kaptan.rewrite"));
        var unformatted =
                SourceTree.javaFiles().parallelStream()
                        .filter(file -> !isFormatted(file, rewrite))
                        .map(SourceTree.ROOT::relativize)
                        .toList();
        assertThat(unformatted)
                .as("rewrite with: mvn -pl testing/architecture test -Dkaptan.rewrite=format")
                .isEmpty();
    }

    private static boolean isFormatted(Path file, boolean rewrite) {
        try {
            var source = Files.readString(file);
            var formatted = formatted(file, source);
            if (rewrite && !formatted.equals(source)) {
                Files.writeString(file, formatted);
            }
            return rewrite || formatted.equals(source);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String formatted(Path file, String source) throws IOException {
        try {
            var ordered =
                    ImportOrderer.reorderImports(
                            RemoveUnusedImports.removeUnusedImports(source), STYLE);
            return StringWrapper.wrap(FORMATTER.formatSource(ordered), FORMATTER);
        } catch (FormatterException e) {
            throw new IOException(file + " does not parse", e);
        }
    }
}
