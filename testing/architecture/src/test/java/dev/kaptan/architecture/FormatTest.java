package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import com.google.googlejavaformat.java.StringWrapper;

import dev.kaptan.service.Sha256;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

class FormatTest {

    private static final JavaFormatterOptions.Style STYLE = JavaFormatterOptions.Style.AOSP;
    private static final Formatter FORMATTER =
            new Formatter(JavaFormatterOptions.builder().style(STYLE).build());

    /** The hashes of the sources that this version of the formatter has accepted. */
    private static final Path FORMATTED =
            Path.of(
                    "target",
                    "formatted-" + Formatter.class.getPackage().getImplementationVersion());

    @Test
    void everySourceIsFormattedWithGoogleJavaFormat() throws Exception {
        var rewrite = "format".equals(System.getProperty("kaptan.rewrite"));
        var known =
                Files.exists(FORMATTED)
                        ? Set.copyOf(Files.readAllLines(FORMATTED))
                        : Set.<String>of();
        var formatted = ConcurrentHashMap.<String>newKeySet();
        var unformatted =
                SourceTree.javaFiles().parallelStream()
                        .filter(file -> !isFormatted(file, rewrite, known, formatted))
                        .map(SourceTree.ROOT::relativize)
                        .toList();
        Files.write(FORMATTED, formatted);
        assertThat(unformatted)
                .as("rewrite with: mvn -pl testing/architecture test -Dkaptan.rewrite=format")
                .isEmpty();
    }

    private static boolean isFormatted(
            Path file, boolean rewrite, Set<String> known, Set<String> hashes) {
        try {
            var source = Files.readString(file);
            var hash = Sha256.hex(source);
            var formatted = known.contains(hash) ? source : formatted(file, source);
            if (formatted.equals(source)) {
                hashes.add(hash);
            } else if (rewrite) {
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
