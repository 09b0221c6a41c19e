package dev.kaptan.standalone.admin.container;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Packs files for a container, without their owners and modes. */
final class TarArchives {

    private TarArchives() {}

    private static TarArchiveOutputStream open(ByteArrayOutputStream bytes) {
        var tar = new TarArchiveOutputStream(bytes, "UTF-8");
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        return tar;
    }

    /** Returns an archive whose names are relative to the directory. */
    static byte[] of(Path directory, List<Path> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = open(bytes)) {
            for (var file : files) {
                var entry = new TarArchiveEntry(directory.relativize(file).toString());
                entry.setSize(Files.size(file));
                entry.setModTime(Files.getLastModifiedTime(file).toMillis() / 1000 * 1000);
                tar.putArchiveEntry(entry);
                Files.copy(file, tar);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    static byte[] ofEmptyFile(String name) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = open(bytes)) {
            tar.putArchiveEntry(new TarArchiveEntry(name));
            tar.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }
}
