package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import com.google.googlejavaformat.java.StringWrapper;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Spotless would run the formatter in Maven's own JVM, which may be too old to parse Java 25. */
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
    void changedSourcesAreFormattedWithGoogleJavaFormat() throws Exception {
        check(SourceTree.javaFiles().stream().filter(changedIn(SourceTree.ROOT)));
    }

    /** All sources take longer than their compilation. */
    @Test
    @Tag("nightly")
    void allSourcesAreFormattedWithGoogleJavaFormat() throws Exception {
        check(SourceTree.javaFiles().stream());
    }

    @Test
    void aChangeIsWhatOriginLacksOrItsLastCommit(@TempDir Path root) throws Exception {
        var files = Stream.of("old", "last", "local", "edited", "new").map(root::resolve).toList();
        assertThat(files).as("without Git").allMatch(changedIn(root));
        new Checkout(root)
                .run(
                        """
                        commit() { touch "$@"; git add .; git -c user.name=a -c user.email=a@example.com commit -qm a; }
                        git init -q
                        commit old edited
                        commit last
                        git update-ref refs/remotes/origin/main HEAD
                        commit local
                        echo >edited
                        touch new
                        """);

        assertThat(files).filteredOn(changedIn(root).negate()).containsExactly(root.resolve("old"));
    }

    /** Accepts every file if Git cannot tell, as in a shallow clone. */
    private static Predicate<Path> changedIn(Path root) throws InterruptedException {
        try {
            var changed =
                    new HashSet<>(
                            SourceTree.gitFiles(
                                    root,
                                    "diff",
                                    "--name-only",
                                    "--relative",
                                    "--merge-base",
                                    "origin/main~"));
            changed.addAll(SourceTree.gitFiles(root, "ls-files", "--others", "--exclude-standard"));
            return changed.stream().map(root::resolve).collect(Collectors.toSet())::contains;
        } catch (IOException unknown) {
            return _ -> true;
        }
    }

    private static void check(Stream<Path> files) throws IOException {
        var rewrite = "format".equals(System.getProperty("kaptan.rewrite"));
        var known =
                Files.exists(FORMATTED)
                        ? Set.copyOf(Files.readAllLines(FORMATTED))
                        : Set.<String>of();
        var formatted = new HashSet<>(known);
        // An edited file is the likeliest to fail, and one failure is enough.
        var unformatted =
                files.sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                        .filter(file -> !isFormatted(file, rewrite, formatted))
                        .map(SourceTree.ROOT::relativize)
                        .findFirst();
        Files.write(FORMATTED, formatted);
        assertThat(unformatted)
                .as("rewrite with: mvn -pl testing/build test -Dkaptan.rewrite=format")
                .isEmpty();
    }

    private static boolean isFormatted(Path file, boolean rewrite, Set<String> hashes) {
        try {
            var source = Files.readString(file);
            var hash = UUID.nameUUIDFromBytes(source.getBytes(UTF_8)).toString();
            var formatted = hashes.contains(hash) ? source : formatted(file, source);
            if (formatted.equals(source)) {
                hashes.add(hash);
            } else if (rewrite) {
                // The formatter indents a string that it has wrapped only in a second pass.
                Files.writeString(file, formatted(file, formatted));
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
