package dev.kaptan.cli.datadir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes the small text files of a data directory so that they survive a power failure. */
public final class DurableFiles {

    private DurableFiles() {}

    /** Replaces a file atomically. After a crash it has either the old or the new content. */
    public static void replace(Path file, String text) throws IOException {
        var scratch = file.resolveSibling(file.getFileName() + DataDirectoryLayout.TEMP_SUFFIX);
        writeSynced(scratch, text);
        Files.move(scratch, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static void writeSynced(Path file, String text) throws IOException {
        Files.writeString(
                file,
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
    }
}
