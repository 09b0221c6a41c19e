package dev.kaptan.agent.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Files in which the agent notes what it asks drivers for. */
public final class CheckpointFile {
    private static final String UNFINISHED = ".new";

    private CheckpointFile() {}

    /** Replaces a file as a whole, and for good: a power cut may follow. */
    public static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        var fresh = unfinished(file);
        Files.writeString(
                fresh,
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE,
                StandardOpenOption.DSYNC);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Removes it with what a crash may have left beside it. */
    public static void delete(Path file) throws IOException {
        Files.deleteIfExists(unfinished(file));
        Files.deleteIfExists(file);
    }

    private static Path unfinished(Path file) {
        return file.resolveSibling(file.getFileName() + UNFINISHED);
    }
}
