package dev.kaptan.rehearsal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.helpers.UserException;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;

class ChartArchiveTest {
    private static final String CONTENT = "# see crds/ and the.tgz";

    @TempDir private Path scratch;

    /** Returns an archive with one file and one link. */
    private ChartArchive archive(String name) throws IOException {
        var file = scratch.resolve("app-1.0.0.tgz");
        try (var out =
                new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            var link = new TarArchiveEntry("app/link", TarConstants.LF_SYMLINK);
            link.setLinkName("..");
            out.putArchiveEntry(link);
            out.closeArchiveEntry();
            var entry = new TarArchiveEntry(name);
            entry.setSize(CONTENT.length());
            out.putArchiveEntry(entry);
            out.write(CONTENT.getBytes(UTF_8));
            out.closeArchiveEntry();
        }
        return new ChartArchive(file);
    }

    @ParameterizedTest
    @CsvSource({
        "app/values.yaml, false",
        "app/crds/a.yaml, true",
        "app/charts/db/crds/a.yaml, true",
        "app/charts/db-1.0.0.tgz, true"
    })
    void looksForCrdsInTheNames(String name, boolean expected) throws IOException {
        assertThat(archive(name).mayHaveCrds()).isEqualTo(expected);
    }

    @Test
    void unpacksFilesButNoLinks() throws IOException {
        var directory = Files.createDirectory(scratch.resolve("chart"));

        archive("app/env/prod.yaml").unpackInto(directory);

        assertThat(directory.resolve("env/prod.yaml")).hasContent(CONTENT);
        assertThat(directory.toFile().list()).containsExactly("env");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app/../outside", "app/a/../../outside"})
    void refusesANameThatLeadsOutside(String name) throws IOException {
        var directory = Files.createDirectory(scratch.resolve("chart"));
        var archive = archive(name);

        assertThatThrownBy(() -> archive.unpackInto(directory))
                .isInstanceOf(UserException.class)
                .hasMessage("cannot unpack app-1.0.0.tgz: a file's name leads outside the chart");
        assertThat(scratch.resolve("outside")).doesNotExist();
    }
}
