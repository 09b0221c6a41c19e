package dev.kaptan.standalone.admin.container;

import dev.kaptan.standalone.platform.Platform;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Moves files into and out of a container, without their owners and modes. */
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

    /** Unpacks the files of an archive, so that only their owner can read them. */
    static void extractPrivately(Path archive, Path directory) throws IOException {
        var root = directory.toAbsolutePath().normalize();
        try (var _ = Platform.current().createPrivateFiles();
                var tar = new TarArchiveInputStream(Files.newInputStream(archive), "UTF-8")) {
            for (TarArchiveEntry entry; (entry = tar.getNextEntry()) != null; ) {
                var file = root.resolve(entry.getName()).normalize();
                if (!file.startsWith(root)) {
                    throw new IOException(entry.getName() + " is not below " + directory);
                }
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else { // a new file, because an earlier one would keep its mode
                    Files.copy(tar, file, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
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
