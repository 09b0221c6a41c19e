package dev.kaptan.standalone.datadir;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The marker file that identifies a data directory and records its format version. Commands never
 * modify a directory that lacks it (docs/adr/0046).
 */
public final class DataDirectoryMarker {

    static final String MARKER = "kaptan-format";

    private static final String VERSION = "2";

    private DataDirectoryMarker() {}

    /**
     * Ensures that the directory is a Kaptan data directory and private to its owner. A missing or
     * empty directory is initialized.
     *
     * @throws UserException if it contains unrelated files or has another format; it is then not
     *     modified
     * @throws IOException if it is not writable
     */
    public static void claim(Path directory) throws IOException {
        if (Files.isRegularFile(directory)) {
            throw new NotDirectoryException(directory.toString());
        }
        DurableFiles.createDirectories(directory);
        if (!isMarked(directory)) {
            requireUnused(directory);
            DurableFiles.write(directory.resolve(MARKER), VERSION + "\n");
        }
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /**
     * Like {@link #claim}, for commands that never create a data directory.
     *
     * @return false if the directory is missing or empty
     */
    public static boolean claimExisting(Path directory) throws IOException {
        if (!isMarked(directory)) {
            requireUnused(directory);
            return false;
        }
        claim(directory);
        return true;
    }

    /**
     * Returns whether the directory has the marker file, after checking that its format is
     * supported.
     */
    static boolean isMarked(Path directory) throws IOException {
        requireSupported(directory);
        return Files.exists(directory.resolve(MARKER));
    }

    /**
     * Checks that this build supports the directory's format.
     *
     * @throws UserException if it does not
     */
    public static void requireSupported(Path directory) throws IOException {
        var marker = directory.resolve(MARKER);
        var version =
                Files.exists(marker) ? FileLimit.SETTINGS.readString(marker).strip() : VERSION;
        if (!version.equals(VERSION)) {
            throw new UserException(
                    ("the data directory %s has format %s, and this build supports format %s: use"
                                    + " the Kaptan that wrote it, or choose another --data-dir")
                            .formatted(directory, version.lines().findFirst().orElse(""), VERSION));
        }
    }

    /** Returns the error message for a data directory that is not writable. */
    public static String unwritableMessage(Path directory, IOException cause) {
        return "the data directory %s cannot be written (%s): %s, or choose another --data-dir"
                .formatted(
                        directory,
                        FileErrors.message(cause),
                        FileErrors.isDiskFull(cause) ? "free space" : "make it writable");
    }

    private static void requireUnused(Path directory) throws IOException {
        var others =
                DataDirectoryLayout.children(directory).stream()
                        .filter(name ->
                                !DataDirectoryLayout.ALLOWED_BEFORE_FIRST_START.contains(name))
                        .filter(name -> !DurableFiles.isTemporary(name, MARKER))
                        .toList();
        if (!others.isEmpty()) {
            throw new UserException(
                    ("%s is not a Kaptan data directory and is not empty (it contains %s), so"
                         + " nothing in it was changed: choose a new or empty --data-dir")
                            .formatted(directory, others.getFirst()));
        }
    }
}
