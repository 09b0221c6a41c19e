package dev.kaptan.runtime.tar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.tar.TarEntry.Kind;
import dev.kaptan.service.Program;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.TreeMap;

/** Tests archives written by the {@code tar} program. */
class TarReaderTest {
    private static final String LONG = "long-name-\u00e9/".repeat(20) + "file";

    @TempDir Path directory;

    private byte[] archive(String format) throws IOException {
        var files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("a"), "content");
        Files.createLink(files.resolve("b"), files.resolve("a"));
        Files.createSymbolicLink(files.resolve("c"), Path.of("x".repeat(150)));
        Files.createDirectories(files.resolve(LONG).getParent());
        Files.writeString(files.resolve(LONG), "deep");
        var file = directory.resolve("archive");
        var created =
                Program.of(
                                "tar",
                                "--format=" + format,
                                "--sort=name",
                                "-cf",
                                file.toString(),
                                "-C",
                                files.toString(),
                                ".")
                        .run();
        assertThat(created.succeeded()).as(created.lines().toString()).isTrue();
        return Files.readAllBytes(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "pax"})
    void readsLongNamesLinksAndContents(String format) throws IOException {
        var reader = new TarReader(new ByteArrayInputStream(archive(format)));
        var found = new TreeMap<String, TarEntry>();
        for (var each = reader.next(); each != null; each = reader.next()) {
            found.put(each.name(), each);
            if (each.name().equals("./" + LONG)) {
                assertThat(reader.content().readAllBytes()).asString().isEqualTo("deep");
            }
        }
        assertThat(found.get("./").kind()).isEqualTo(Kind.DIRECTORY);
        assertThat(found.get("./a").size()).isEqualTo(7);
        assertThat(found.get("./b").kind()).isEqualTo(Kind.HARD_LINK);
        assertThat(found.get("./b").link()).isEqualTo("./a");
        assertThat(found.get("./c").kind()).isEqualTo(Kind.SYMBOLIC_LINK);
        assertThat(found.get("./c").link()).isEqualTo("x".repeat(150));
        assertThat(found).containsKey("./" + LONG);
    }

    /** An image may have any number of them, and they must not accumulate in memory. */
    @Test
    void usesTheLastOfSeveralExtendedHeaders() throws IOException {
        var archive = new ByteArrayOutputStream();
        add(archive, 'x', "14 path=first\n");
        add(archive, 'x', "8 uid=7\n");
        add(archive, '0', "");
        var entry = new TarReader(new ByteArrayInputStream(archive.toByteArray())).next();
        assertThat(entry.name()).isEqualTo("own");
        assertThat(entry.uid()).isEqualTo(7);
    }

    @Test
    void boundsTheHeadersOfAnEntry() throws IOException {
        var many = new ByteArrayOutputStream();
        var interleaved = new ByteArrayOutputStream();
        for (int i = 0; i < 10_000; i++) {
            add(many, 'L', "name");
            add(interleaved, i % 2 == 0 ? 'g' : 'x', "8 uid=7\n");
            add(interleaved, 'x', "8 uid=7\n");
        }
        assertThatThrownBy(() -> first(many)).hasMessageContaining("too many headers");
        assertThatThrownBy(() -> first(interleaved)).hasMessageContaining("too many headers");
        var large = new ByteArrayOutputStream();
        add(large, 'x', "x".repeat((1 << 20) + 1));
        assertThatThrownBy(() -> first(large)).hasMessageContaining("has 1048577 bytes");
    }

    @Test
    void rejectsSparseFiles() {
        var archive = new ByteArrayOutputStream();
        add(archive, 'x', "22 GNU.sparse.major=1\n");
        add(archive, '0', "");
        assertThatThrownBy(() -> first(archive)).hasMessageContaining("sparse files");
    }

    private static TarEntry first(ByteArrayOutputStream archive) throws IOException {
        return new TarReader(new ByteArrayInputStream(archive.toByteArray())).next();
    }

    private static void add(ByteArrayOutputStream archive, char type, String content) {
        var header = ByteBuffer.allocate(512);
        header.put(0, ascii("own"));
        header.put(124, ascii("%011o".formatted(content.length())));
        header.put(148, ascii(" ".repeat(8)));
        header.put(156, (byte) type);
        int sum = 0;
        for (byte each : header.array()) {
            sum += each;
        }
        header.put(148, ascii("%06o\0 ".formatted(sum)));
        archive.writeBytes(header.array());
        archive.writeBytes(Arrays.copyOf(ascii(content), 512));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void rejectsInvalidArchives() throws IOException {
        var text = "no archive at all".repeat(100).getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> new TarReader(new ByteArrayInputStream(text)).next())
                .hasMessage("not a tar archive, or a corrupt one");
        var whole = archive("pax");
        var half = new TarReader(new ByteArrayInputStream(whole, 0, 700));
        assertThatThrownBy(
                        () -> {
                            while (half.next() != null) {
                                half.content().readAllBytes();
                            }
                        })
                .isInstanceOf(IOException.class);
    }
}
