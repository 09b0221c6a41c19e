package dev.kaptan.agent.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes and deletes the files in which the agent records its requests to CSI and DRA drivers. */
public final class CheckpointFile {
    private static final String TEMP_SUFFIX = ".new";

    private CheckpointFile() {}

    /** Replaces a file atomically and durably, so that it survives a power failure. */
    public static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        var fresh = tempFile(file);
        Files.writeString(
                fresh,
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE,
                StandardOpenOption.DSYNC);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes the file and any temporary file that a crash left next to it. */
    public static void delete(Path file) throws IOException {
        Files.deleteIfExists(tempFile(file));
        Files.deleteIfExists(file);
    }

    private static Path tempFile(Path file) {
        return file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
    }
}
