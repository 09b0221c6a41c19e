package dev.kaptan.runtime.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Closes directories to the other users of the host. What containers mount must be open to any user
 * ID, so it needs such a parent.
 */
public final class PrivateDirectories {
    private static final Set<PosixFilePermission> OWNER_ONLY =
            PosixFilePermissions.fromString("rwx------");

    private PrivateDirectories() {}

    /** Creates a directory if necessary, closes it and returns it. */
    public static Path create(Path directory) throws IOException {
        Files.createDirectories(directory);
        restrict(directory);
        return directory;
    }

    /** Closes a directory if it exists. */
    public static void restrict(Path directory) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                && Files.isDirectory(directory)
                && !Files.getPosixFilePermissions(directory).equals(OWNER_ONLY)) {
            Files.setPosixFilePermissions(directory, OWNER_ONLY);
        }
    }
}
