package dev.kaptan.rehearsal.tool;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.tar.TarEntry;
import dev.kaptan.runtime.tar.TarReader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.GZIPInputStream;

/** A packaged chart, which is untrusted. */
record ChartArchive(Path file) {
    /** Helm's limit on the unpacked size. */
    private static final int MAX_MEBIBYTES = 100;

    /** Returns false only if it has neither CRDs nor a packaged subchart, to save a run of Helm. */
    boolean mayHaveCrds() {
        try (var compressed = Files.newInputStream(file);
                var in = new GZIPInputStream(compressed)) {
            var archive = new TarReader(in);
            for (var entry = archive.next(); entry != null; entry = archive.next()) {
                if (entry.name().contains("/crds/") || entry.name().endsWith(".tgz")) {
                    return true;
                }
            }
            return false;
        } catch (IOException helmWillReportIt) {
            return true;
        }
    }

    /**
     * Writes the files without their top directory. Like Helm, it creates no links.
     *
     * @throws UserException if the archive is damaged or too large, or a name leads outside
     */
    void unpackInto(Path directory) {
        try (var compressed = Files.newInputStream(file);
                var in = new GZIPInputStream(compressed)) {
            var archive = new TarReader(in);
            long size = 0;
            for (var entry = archive.next(); entry != null; entry = archive.next()) {
                size += entry.size();
                if (size > MAX_MEBIBYTES << 20) {
                    throw new IOException("it has more than " + MAX_MEBIBYTES + " MiB");
                }
                if (entry.kind() == TarEntry.Kind.FILE) {
                    var target =
                            directory
                                    .resolve(entry.name().substring(entry.name().indexOf('/') + 1))
                                    .normalize();
                    if (!target.startsWith(directory) || target.equals(directory)) {
                        throw new IOException("a file's name leads outside the chart");
                    }
                    Files.createDirectories(target.getParent());
                    Files.copy(archive.content(), target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw new UserException(
                    "cannot unpack %s: %s".formatted(file.getFileName(), e.getMessage()), e);
        }
    }
}
